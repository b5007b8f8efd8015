import { listed } from '@gardener-inplace/api/helpers';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

type Stderr = Pick<Call, 'stderr'>;

/** The checks and hooks of a policy, each with a title such as `check alerts`. */
const listActions = ({ checks = [], hooks = [] }: PoolPolicy) => [
  ...checks.map((action) => ({ ...action, title: `check ${action.name}` })),
  ...hooks.map((action) => ({ ...action, title: `hook ${action.name}` })),
];

const joinTitles = (actions: readonly { readonly title: string }[]): string =>
  actions.map(({ title }) => title).join(', ');

/**
 * The right to edit the ConfigMap of a Deployment must not be the right to run code with its
 * account.
 */
export function refuseCommands(policy: PoolPolicy, where: string): void {
  const commands = listActions(policy).filter(({ command }) => command !== undefined);
  if (commands.length === 0) return;
  throw new Problem('POLICY_INVALID', {
    where,
    detail: `as a Deployment, roll runs no commands (${joinTitles(commands)})`,
    help: 'use a url instead, or run kubectl inplace roll in a terminal or pipeline, without --probe-port',
  });
}

export function warnOfUnmountedDirectories({ stderr }: Stderr, policy: PoolPolicy): void {
  const help = 'use "secret: NAMESPACE/NAME" instead, or add a volume to the Deployment';
  for (const { title, secretDirectory } of listActions(policy)) {
    if (secretDirectory !== undefined) {
      writeLine(
        stderr,
        `warning: these manifests mount nothing at ${secretDirectory}, so ${title} will fail; ${help}`,
      );
    }
  }
}

/** A Lease holds only the names of checks and hooks. */
export function warnOfUnknownCalls({ stderr }: Stderr, running: PoolPolicy): void {
  const titles = joinTitles(listActions(running));
  if (titles === '') return;
  const help = 'run this command again with --policy and the file that defines them';
  writeLine(
    stderr,
    `warning: no node will start, because the cluster stores only the names of checks and hooks (${titles}); ${help}`,
  );
}

/**
 * Names what the running rollout has and the new policy lacks, also if only one of its two times is
 * gone.
 */
export function warnOfDroppedCalls(
  { stderr }: Stderr,
  running: PoolPolicy,
  policy: PoolPolicy,
): void {
  const kept = new Map(listActions(policy).map(({ title, when = 'both' }) => [title, when]));
  const dropped = listActions(running).flatMap(({ title, when = 'both' }) => {
    const left = kept.get(title);
    if (left === when || left === 'both') return [];
    if (left === undefined) return title;
    return `${title} ${left === 'before' ? 'after' : 'before'} a node`;
  });
  if (dropped.length === 0) return;
  const help = 'to keep them, use the policy file that defines them';
  writeLine(
    stderr,
    `warning: --policy drops checks or hooks of the running rollout (${dropped.join(', ')}); ${help}`,
  );
}

/** A dry run makes one plan, which would only say that it waits for the first answers. */
export function withoutCalls({ stderr }: Stderr, policy: PoolPolicy): PoolPolicy {
  const { checks: _checks, hooks: _hooks, ...others } = policy;
  const titles = listActions(policy).map(({ title }) => title);
  if (titles.length > 0) {
    writeLine(stderr, `note: a dry run calls nothing, and leaves out ${listed(titles)}`);
  }
  return others;
}
