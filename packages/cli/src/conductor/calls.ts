// Refuses, or warns about, the checks and hooks of a policy that a conductor will not call.
import { listed } from '@gardener-inplace/api/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

type Stderr = Pick<Call, 'stderr'>;

/**
 * Refuses checks and hooks that run a command, for a conductor in a Deployment. Otherwise the
 * permission to edit its ConfigMap would be the permission to run code with its service account.
 *
 * @throws Problem `POLICY_INVALID`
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

/** Warns of each `secretDirectory`, because the generated Deployment mounts no such directory. */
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

/**
 * Warns that the checks and hooks of a running rollout cannot be called without the policy file,
 * because the Lease stores only their names.
 */
export function warnOfUnknownChecksAndHooks({ stderr }: Stderr, running: PoolPolicy): void {
  const titles = joinTitles(listActions(running));
  if (titles === '') return;

  const help = 'run this command again with --policy and the file that defines them';
  writeLine(
    stderr,
    `warning: no node will start, because the cluster stores only the names of checks and hooks (${titles}); ${help}`,
  );
}

/**
 * Refuses to begin a rollout without the checks and hooks that the last one had. The Lease stores
 * only their names, so they cannot be carried over.
 *
 * @throws Problem `USAGE`
 */
export function refuseToDropChecksAndHooks(pool: string, last: PoolPolicy): void {
  const titles = joinTitles(listActions(last));
  if (titles === '') return;

  throw new Problem('USAGE', {
    where: `pool ${pool}`,
    detail: `the last rollout had checks or hooks (${titles}), and this one would run without them`,
    help: 'pass the file that defines them with --policy; to drop them, pass a policy file without them',
  });
}

/** Warns of the checks and hooks that the running rollout has and the new policy lacks. */
export function warnOfDroppedChecksAndHooks(
  { stderr }: Stderr,
  running: PoolPolicy,
  policy: PoolPolicy,
): void {
  const dropped = listDroppedCalls(running, policy);
  if (dropped.length === 0) return;

  const help = 'to keep them, use the policy file that defines them';
  writeLine(
    stderr,
    `warning: --policy drops checks or hooks of the running rollout (${dropped.join(', ')}); ${help}`,
  );
}

/**
 * Names the dropped checks and hooks. If a call ran both before and after a node, and only one of
 * these remains, the other is named, as in `check alerts after a node`.
 */
function listDroppedCalls(running: PoolPolicy, policy: PoolPolicy): readonly string[] {
  const newTimes = new Map(listActions(policy).map(({ title, when = 'both' }) => [title, when]));

  const dropped: string[] = [];
  for (const { title, when = 'both' } of listActions(running)) {
    const newTime = newTimes.get(title);
    if (newTime === undefined) {
      dropped.push(title);
    } else if (newTime !== when && newTime !== 'both') {
      const droppedTime = newTime === 'before' ? 'after' : 'before';
      dropped.push(`${title} ${droppedTime} a node`);
    }
  }
  return dropped;
}

/**
 * Removes the checks and hooks from the policy of a dry run. A dry run makes a single plan, which
 * would otherwise only say that it waits for their first results.
 */
export function withoutCalls({ stderr }: Stderr, policy: PoolPolicy): PoolPolicy {
  const { checks: _checks, hooks: _hooks, ...remainingPolicy } = policy;
  const titles = listActions(policy).map(({ title }) => title);
  if (titles.length > 0) {
    writeLine(stderr, `note: a dry run calls nothing, and leaves out ${listed(titles)}`);
  }
  return remainingPolicy;
}

/** Lists the checks and hooks of a policy, each with a title such as `check alerts`. */
const listActions = ({ checks = [], hooks = [] }: PoolPolicy) => [
  ...checks.map((action) => ({ ...action, title: `check ${action.name}` })),
  ...hooks.map((action) => ({ ...action, title: `hook ${action.name}` })),
];

const joinTitles = (actions: readonly { readonly title: string }[]): string =>
  actions.map(({ title }) => title).join(', ');
