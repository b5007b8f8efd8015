import { readDesired } from '../agent/observe.js';
import { oneAtATime, type TokenFile, writeTokens } from '../credentials/secret-tokens.js';
import { monotonic } from '../monotonic.js';
import type { Ports, TokenSync } from '../ports.js';
import { isForbidden, ProblemError } from '../problems/problem.js';
import { type PeriodicTask, throwAll } from './task.js';

const defaultPeriod = 12 * 3600_000;
/** Nothing is known about the lifetime of the tokens in the agent's own config. */
const ownPeriod = 3600_000;

/** The tokens that Gardener's config file names. */
export interface GardenerTokens {
  readonly tokens?: readonly TokenFile[] | undefined;
  /** Milliseconds. */
  readonly tokenPeriod?: number | undefined;
}

export interface TokenKeeper extends TokenSync {
  /**
   * Writes the tokens at the start, once a period, when their list changes, and after a failure.
   */
  readonly keep: PeriodicTask;
}

/**
 * Keeps the tokens of the agent's own config and those that Gardener's config names. Where both
 * name a file, the own config wins.
 *
 * @param secretName the Secret with the node's config, unless the Node names one
 */
export function createTokenKeeper(
  own: readonly TokenFile[],
  readGardeners: () => Promise<GardenerTokens>,
  { api, files, clock }: Pick<Ports, 'api' | 'files' | 'clock'>,
  secretName?: string,
): TokenKeeper {
  const inTurn = oneAtATime();
  let last: { readonly list: string; readonly at: number } | undefined;

  const write = (isForced: boolean) =>
    inTurn(async () => {
      const unreadable: unknown[] = [];
      const gardeners = await readGardeners().catch((error: unknown) => {
        unreadable.push(error);
      });
      const tokens = [
        ...own,
        ...(gardeners?.tokens ?? []).filter(
          ({ path }) => !own.some((token) => token.path === path),
        ),
      ];
      const period = Math.min(
        gardeners?.tokenPeriod ?? defaultPeriod,
        own.length > 0 ? ownPeriod : Infinity,
      );
      const list = JSON.stringify(tokens);
      if (!isForced && last?.list === list && monotonic(clock) - last.at < period) {
        return { unreadable, failures: [] };
      }
      // A forced sync is part of work that the agent has already accepted.
      if (!isForced && tokens.length > 0) {
        const { refusal } = await readDesired({ api }, { secretName });
        if (refusal !== undefined) throw refusal;
      }
      const failures = await writeTokens(tokens, api, files);
      last = failures.length === 0 ? { list, at: monotonic(clock) } : undefined;
      return { unreadable, failures };
    });

  return {
    keep: async () => {
      const { unreadable, failures } = await write(false);
      throwAll([...unreadable, ...failures.map(({ error }) => error)]);
    },
    // A key rotation does not wait for a Secret that is forbidden, or that Gardener names and has
    // not filled. `keep` reports those.
    sync: async () => {
      for (const { token, error } of (await write(true)).failures) {
        if (!isForbidden(error) && (own.includes(token) || !(error instanceof ProblemError))) {
          throw error;
        }
      }
    },
  };
}
