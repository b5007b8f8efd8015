// Reads the codes that the packages describe themselves, in a table or in doc comments.
import { join } from 'node:path';
import { blockerCodes } from '@gardener-inplace/rollout';
import { sentence } from '../markdown.js';
import { root } from '../output.js';
import { importSources } from '../schemas/import-sources.js';
import { documentedStrings, readSource } from './package-sources.js';

export interface Description {
  readonly meaning: string;
  /** What to do, if anything. */
  readonly fix?: string | undefined;
}

export type CodeRow = readonly [code: string, description: Description];

type BlockerCode = keyof typeof blockerCodes;

/**
 * The plugin prints a blocker's `help` next to the cause and a command. These replace the ones that
 * are unclear on their own.
 */
const fixes: Readonly<Record<string, string>> = {
  AGENT:
    'If this takes too long, check the log of the program that updates the node. If the agent waits for an OS version that the node already runs, check how it [reads that version](../gardener/node-agent.md#the-os-version).',
  AGENT_TOO_OLD: 'Upgrade the agent, or remove the key or variable from the pool.',
  BLOCKED:
    "Remove the cause that `kubectl inplace explain` names. The plugin cannot see a node that `holdStrandedPods` skips, so read the controller's log for that.",
  BUDGET_IN_USE:
    'Wait until the other pods of the PodDisruptionBudget are ready. If no node has room for them, add a node.',
  BUDGET_USED_UP:
    'Get the other pods of the PodDisruptionBudget ready again. If no node has room for them, add a node.',
  CANARY_UNHEALTHY:
    'Check the node and its pods. If its kubelet has rejected three pods, fix the cause and delete them. After three failed trials, give the pool a fixed version, or set the canary aside as `accepted` to try another.',
  CHECK_FAILED: 'Fix what the check reports. The rollout continues once the check passes.',
  CHECK_MISSING:
    'Pass the file that defines the check or hook to `roll`, with `--policy`. To remove the check or hook, pass a file without it.',
  CONTROL_PLANE:
    'Wait, or repair the unhealthy node. Control plane nodes are updated one at a time. A healthy node is `Ready` and uncordoned, and has a fresh Lease. Its etcd and kube-apiserver mirror pods are ready, or it has `EtcdIsVoter` on k3s and RKE2.',
  DRAIN_GIVEN_UP:
    'Find out why the pods could not leave. The node is uncordoned next. It is tried again when the obstacle is gone, or after 30 minutes to eight hours. Pods without room wait for a change, such as a new node.',
  DRAIN_IMPOSSIBLE:
    'Follow the advice of `kubectl inplace explain NODE`, which depends on what keeps the pod.',
  EVICTION_BLOCKED:
    'The eviction is retried. If this lasts, see the cause with `kubectl inplace explain NODE`.',
  EVICTION_ERROR:
    'The eviction is retried. If this lasts, see the cause with `kubectl inplace explain NODE`.',
  HELD: 'Wait for the hold to expire, or run `kubectl inplace release NODE`.',
  HELD_BY_POD:
    'Wait for the pod, or annotate it with `cluster-autoscaler.kubernetes.io/safe-to-evict=true`. Annotate a pod that mounts volumes for others with `cluster-autoscaler.kubernetes.io/daemonset-pod=true` instead.',
  IMPOSSIBLE_BUDGET:
    "Wait if the workload's operator moves the pod. Otherwise relax the PodDisruptionBudget. More replicas help only with a `minAvailable` below 100%.",
  LIMIT_PER_LABEL: 'Wait until one of those nodes is back in service.',
  MANUAL:
    'Run `kubectl inplace select NODE`, or `kubectl inplace roll` for a whole pool of a Shoot.',
  NODES_SKIPPED:
    'See what these nodes wait for. If writes to a node are refused, fix the admission policy that denies them, or the controller that causes the conflicts. The node is tried again regularly. If it was already selected, it counts against `maxUnavailable` meanwhile.',
  NODE_LOST:
    'Bring the node back, or run `kubectl inplace set-aside NODE --because gone`. A healthy canary also counts as lost if it disappeared during its soak and nothing showed that this was intended, for example while `roll` was not running. If the node has registered again and nothing shows whether it has the update, check the host and use `--because accepted`.',
  NODE_UNREACHABLE:
    'Repair the node. Or power it off, and then add the taint `node.kubernetes.io/out-of-service`.',
  NODE_WORSE:
    'Repair the node, which needs no retry. Or roll out a fixed version, or continue without the node, with `kubectl inplace set-aside`. Other edits of the pool do not end the stop, and neither does a new rollout.',
  NOTHING_TO_SELECT:
    "If this lasts, check that the controller is running. If the pool has no nodes, check the pool's selector.",
  NO_FREE_SLOT:
    'Wait for running updates, and repair or retry the nodes that are down or have failed. To update more nodes at once, raise the limit that the message names.',
  NO_REPORT:
    'If this lasts for minutes, run `journalctl -u gardener-inplace-node-agent` on the node. If the node was just updated, no further update starts, because the update may have broken the agent.',
  PAUSED: 'Run `kubectl inplace resume POOL`.',
  PODS_NOT_STARTING:
    'Check the Events of the pods. If the rollout has stopped, see [Pods fail on updated nodes](../troubleshoot.md#pods-fail-on-updated-nodes).',
  POOL_SEEMS_AUTOMATIC:
    "Check the pool's `updateStrategy` in the Shoot. If the pool is manual, stop selecting nodes by hand, and run `roll` again 10 minutes after the last update.",
  RECORD_UNREADABLE:
    'Upgrade, or [remove the stored state](../troubleshoot.md#the-stored-state-is-damaged). Nodes that the controller has cordoned stay cordoned meanwhile.',
  SELECTED_WITHOUT_CANDIDATE:
    'Remove the label `node.machine.sapcloud.io/selected-for-update`, or the next rollout drains the node at once.',
  SELECTION: 'In a manual pool, run `kubectl inplace select NODE` or `kubectl inplace roll`.',
  SET_ASIDE: 'To include the node again, run `kubectl inplace set-aside NODE --undo`.',
  SEVERAL_BUDGETS: 'Change the selectors so that only one PodDisruptionBudget covers the pod.',
  TWO_ETCD_MEMBERS:
    'Add a third member, or [accept the outage](../without-gardener/kubeadm.md#two-etcd-members).',
  UNREADABLE: 'Correct the field that `kubectl inplace status -o yaml` lists under `unreadable`.',
  VOLUMES:
    "If this lasts, check the CSI driver. The plugin cannot see this wait, so read the controller's log.",
} satisfies Partial<Record<BlockerCode, string>>;

/** A trait decides the group of a code. Without one, what its wait needs does. */
const chooseGroup = ({ needs, traits = [] }: (typeof blockerCodes)[BlockerCode]): string =>
  traits.find((trait) => trait === 'urgent' || trait === 'planned') ?? needs;

function blockers(group: string): CodeRow[] {
  const noAction = [blockerCodes.START.help, blockerCodes.DONE.help];
  return Object.entries(blockerCodes)
    .filter(([, entry]) => chooseGroup(entry) === group)
    .map(([code, { meaning, help }]) => {
      const usualFix = noAction.includes(help) ? undefined : sentence(help);
      return [code, { meaning: sentence(meaning), fix: fixes[code] ?? usualFix }];
    });
}

/** The table is private to its file, so its rows are read from the text. */
function progress(): CodeRow[] {
  const { text } = readSource('validation/src/form/update-progress.ts');
  const rows = text.matchAll(/^ +([A-Z_]+): \[\s*'(\w+)',\s+'(.+)',?\s*\],$/gm);
  return [...rows].map(([, code = '', state, meaning]) => [
    code,
    { meaning: `${meaning} The state is \`${state}\`.` },
  ]);
}

/** The tables of the packages, by the name that a section uses. */
export async function codeTables(): Promise<Readonly<Record<string, readonly CodeRow[]>>> {
  const { failureCodes } = (await importSources(
    join(root, 'packages/node-update/src/problems'),
    'failure-codes.ts',
  )) as {
    readonly failureCodes: Readonly<Record<string, Description & { readonly mode: string }>>;
  };
  const failures = (wanted: string): CodeRow[] =>
    Object.entries(failureCodes).filter(([, { mode }]) => mode === wanted || mode === 'both');
  return {
    ...Object.fromEntries(
      Object.values(blockerCodes)
        .map(chooseGroup)
        .map((group) => [group, blockers(group)]),
    ),
    'pool failures': failures('pool'),
    'config failures': failures('config'),
    progress: progress(),
  };
}

/**
 * The members of a file's union types that have a doc comment: `Meaning.` or
 * `Meaning. Fix: What to do.`
 */
export const unionMembers = (path: string): CodeRow[] =>
  documentedStrings(readSource(path), /\|/).map(({ value, comment }) => {
    const [meaning = '', fix] = comment.split(' Fix: ');
    return [value, { meaning, fix }];
  });
