// Checks and hooks: what a schema cannot say about them, and the part of them that may be stored.
import { isRecord } from '@gardener-inplace/api';
import { readDuration, replaceVariables } from '@gardener-inplace/api/helpers';
import type { PoolPolicy } from './types.generated.js';
import { type Check, maximumActions } from './values.js';

type Actions = Pick<PoolPolicy, 'checks' | 'hooks'>;

const longestTimeouts = { checks: '2m', hooks: '30m' } as const;
const lists = ['checks', 'hooks'] as const;
const unknownPlaceholder =
  'has an unknown placeholder; use $(NODE_NAME), $(POOL), $(TARGET) or $(KUBERNETES_VERSION)';
/** A script for `sh -c` may contain `$(date)`, so only what looks like a placeholder is refused. */
const misspeltInCommand = /\$\(([A-Z_]+|[Nn]ode|[Pp]ool)\)/;
const withoutVariables = (value: unknown): string =>
  typeof value === 'string' ? replaceVariables(value, () => '') : '';
/** A policy is no place for credentials, and the other headers belong to the connection. */
const ownHeader =
  /^(?:(?:proxy-)?authorization|cookie|host|connection|upgrade|content-length|transfer-encoding|accept-encoding)$/i;

/**
 * Whether a body stays within the limit, which roughly counts its characters as JSON. Counting
 * stops beyond the limit, so it also ends for a cycle of YAML aliases.
 */
function isWithinSizeLimit(body: unknown, limit = { left: 20_000 }, depth = 0): boolean {
  limit.left -= typeof body === 'string' ? body.length + 2 : 2;
  const entries = typeof body === 'object' && body !== null ? Object.entries(body) : [];
  return (
    limit.left >= 0 &&
    depth <= 20 &&
    entries.every((entry) => entry.every((each) => isWithinSizeLimit(each, limit, depth + 1)))
  );
}

export type Moment = 'before' | 'after';

export const actionsAt = (actions: readonly Check[] = [], moment: Moment): readonly Check[] =>
  actions.filter(({ when = 'both' }) => when === 'both' || when === moment);

export const timeoutOfAction = ({ timeout = '10s' }: Check): number =>
  Math.ceil(readDuration(timeout)!);

/** False for the bare name that a record holds. */
export const isCallable = ({
  url,
  command,
  secret,
  secretDirectory,
}: Partial<Record<keyof Check, unknown>>): boolean =>
  (url ?? command ?? secret ?? secretDirectory) !== undefined;

/**
 * The policy without addresses, queries, commands and credentials. Every user of a cluster may be
 * able to read a record.
 */
export function withoutDefinitions<Policy extends Actions>(policy: Policy): Policy {
  // A run that lacks a notification does not wait for it.
  const stripDefinition = ({ name, when, notification }: Check) =>
    notification === true ? [] : { name, ...(when && { when }) };
  const bare = lists.flatMap((key) =>
    policy[key] ? [[key, policy[key].flatMap(stripDefinition)]] : [],
  );
  return bare.length === 0 ? policy : { ...policy, ...Object.fromEntries(bare) };
}

/**
 * The policy, and the checks and hooks of a record that it lacks. Those cannot be called, so the
 * rollout waits for them.
 */
export function withRecorded<Policy extends Actions>(
  policy: Policy,
  recorded: Actions = {},
): Policy {
  if (lists.every((key) => !recorded[key]?.length)) return policy;
  const added = lists.flatMap((key) => {
    const own = policy[key] ?? [];
    const lacking =
      recorded[key]?.filter(({ name }) => !own.some((each) => each.name === name)) ?? [];
    // What is cut off here is never reached: a lacking one stops the rollout.
    return lacking.length === 0 ? [] : [[key, [...lacking, ...own].slice(0, maximumActions)]];
  });
  return added.length === 0 ? policy : { ...policy, ...Object.fromEntries(added) };
}

/**
 * Yields a field and what is wrong with it. No message repeats a value, which might be a secret.
 *
 * @param mayBeBare whether a name alone is accepted, as in a record
 */
export function* actionErrors(
  policy: Readonly<Record<string, unknown>>,
  mayBeBare: boolean,
): Generator<readonly [string, string]> {
  for (const key of lists) {
    const actions: readonly unknown[] = Array.isArray(policy[key]) ? policy[key].slice(0, 100) : [];
    for (const [index, action] of actions.entries()) {
      if (!isRecord(action)) continue;
      const at = `${key}[${index}]`;
      const { name, command, timeout, headers, body } = action;
      if (actions.slice(0, index).some((other) => isRecord(other) && other['name'] === name)) {
        yield [`${at}.name`, 'is used twice'];
      }
      if (!mayBeBare && !isCallable(action)) yield [at, 'needs a url or a command'];
      for (const field of ['url', 'query', 'headers', 'body', 'secret', 'secretDirectory']) {
        const value = action[field];
        if (command !== undefined && value !== undefined) {
          yield [`${at}.${field}`, 'is for requests; remove it or the command'];
        }
        if (isWithinSizeLimit(value) && withoutVariables(JSON.stringify(value)).includes('$(')) {
          yield [`${at}.${field}`, unknownPlaceholder];
        }
      }
      if (
        Array.isArray(command) &&
        command.some((word) => misspeltInCommand.test(withoutVariables(word)))
      ) {
        yield [`${at}.command`, unknownPlaceholder];
      }
      for (const header of Object.keys(isRecord(headers) ? headers : {}).slice(0, 20)) {
        if (!/^[\w-]{1,100}$/.test(header)) {
          yield [`${at}.headers`, 'must have names of letters, digits and dashes'];
        }
        if (ownHeader.test(header)) {
          yield [`${at}.headers`, `must not set ${header}; credentials belong in a Secret`];
        }
      }
      if (!isWithinSizeLimit(body)) {
        yield [`${at}.body`, 'must have at most 20,000 characters and 20 levels'];
      }
      if (action['secret'] !== undefined && action['secretDirectory'] !== undefined) {
        yield [`${at}.secretDirectory`, 'is given together with secret; remove one of the two'];
      }
      const milliseconds = typeof timeout === 'string' ? readDuration(timeout) : undefined;
      if (milliseconds === 0 || milliseconds! > readDuration(longestTimeouts[key])!) {
        yield [`${at}.timeout`, `must be more than 0s, and at most ${longestTimeouts[key]}`];
      }
    }
  }
}
