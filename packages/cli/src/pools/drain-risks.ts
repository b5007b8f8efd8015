// Checks what would block, disrupt or delay the drain of some nodes, and formats the result.
import type { Input, Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '@gardener-inplace/declared-features';
import {
  checkDrain,
  type DrainCheckOptions,
  type DrainRisk,
  type NodeObjects,
  type PoolPolicy,
} from '@gardener-inplace/rollout';
import { passReadingOn } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import { newestKubelet } from '../features/groups.js';
import type { Block } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { counted, grouped } from '../output/summarize.js';
import { nowOf } from '../run-options.js';
import type { DrainPolicy, Pool, PoolMember } from './pool.js';

/** How nodes are drained. */
export interface DrainRules extends Pick<DrainCheckOptions, 'podHolds'> {
  /** Undefined if it is unknown how a drain ends. */
  readonly policy: DrainPolicy | undefined;
}

/** @param isConducted whether `roll` selects the pool's nodes */
export function drainRulesOf(
  member: PoolMember,
  userPolicy: PoolPolicy,
  isConducted: boolean,
): DrainRules {
  if (!isConducted) {
    return { policy: member.drainPolicy(userPolicy), podHolds: podHoldsOf(member.pool) };
  }

  // The policy of `roll` says how long pods are waited for, even if it says nothing about drains.
  const policy = member.pool.policy(userPolicy);
  const hasHoldKeys = (policy.podHoldTimeout ?? policy.podHoldSelector) !== undefined;
  const holdPolicy = hasHoldKeys ? policy : undefined;
  return { policy: member.drainPolicy(policy) ?? holdPolicy, podHolds: 'all' };
}

function podHoldsOf(pool: Pool): DrainRules['podHolds'] {
  if (selectedNodesWait(pool)) return 'all';
  return pool.isAuto === true && pool.gardenerSelects === undefined ? 'marked' : 'none';
}

/** Whether even a node that a user selects waits for its pods, as it does without Gardener. */
export const selectedNodesWait = ({ kind }: Pool): boolean =>
  kind === 'inplacepool' || kind === 'lease';

/**
 * Runs the drain check for some nodes. It judges declared features as the cluster's scheduler does,
 * and warns of pods whose needs cannot be determined.
 */
export function findDrainRisks(
  call: Pick<Call, 'flags' | 'stderr' | 'now'>,
  objects: NodeObjects,
  nodeNames: readonly string[],
  { policy, podHolds }: DrainRules,
  onNote?: (note: string) => void,
): readonly DrainRisk[] {
  const { nodes, pods = [], budgets = [], volumes = [] } = objects;
  const errorsByPod = new Map<Input<Pod>, string>();
  const requiredFeatures = createFeatureReader(call, nodes, (pod, error) =>
    errorsByPod.set(pod, error),
  );

  // The names may include nodes that a rollout has lost.
  const existingNames = new Set(nodes.map(({ metadata }) => metadata?.name));
  const risks = checkDrain(
    { ...passReadingOn(objects), nodes, pods, budgets, volumes },
    {
      nodeNames: nodeNames.filter((name) => existingNames.has(name)),
      policy,
      podHolds,
      drainTimeoutMilliseconds: policy?.machineLimitMilliseconds,
      onNote,
      now: nowOf(call),
      requiredFeatures,
    },
  );

  if (errorsByPod.size > 0) {
    const [firstError] = errorsByPod.values();
    writeLine(
      call.stderr,
      `warning: declared features were not checked for ${counted(errorsByPod.size, 'pod')}: ${firstError}`,
    );
  }
  return risks;
}

/** Returns a function that lists the declared features that a pod needs, unless none count. */
export function createFeatureReader(
  { flags }: Pick<Call, 'flags'>,
  nodes: NodeObjects['nodes'],
  onError?: (pod: Input<Pod>, detail: string) => void,
): DrainCheckOptions['requiredFeatures'] {
  // If no node declares a feature, the mechanism is off and the scheduler ignores what pods need.
  if (!nodes.some(({ status }) => (status?.declaredFeatures?.length ?? 0) > 0)) return undefined;

  const version = flags['kubernetes-version'] ?? newestKubelet(nodes);
  return (pod) => {
    const required = requiredForScheduling(pod, version);
    if (required.ok) return required.value;
    onError?.(pod, required.error.detail);
    return [];
  };
}

/** The order of the keys is that of the output: the most serious effect comes first. */
const effectTitles: Readonly<Record<DrainRisk['effect'], string>> = {
  blocks: 'blocks the drain',
  disrupts: 'disrupts the workload',
  delays: 'delays the drain',
};
const maxPodsPerGroup = 10;

/** Formats one paragraph for each kind of risk. */
export function formatDrainRisks(
  risks: readonly DrainRisk[],
  { isWide = false } = {},
): readonly Block[] {
  const groups = Object.keys(effectTitles).flatMap((effect) => {
    const risksWithEffect = risks.filter((risk) => risk.effect === effect);
    return grouped(risksWithEffect, ({ kind, help }) => kind + help);
  });
  return groups.map((group) => formatGroup(group, isWide ? Infinity : maxPodsPerGroup));
}

function formatGroup(risks: readonly [DrainRisk, ...DrainRisk[]], maxPods: number): Block {
  const [{ kind, effect, job, help }] = risks;
  const title = effect === 'delays' && job ? 'delays the job' : effectTitles[effect];

  const podLines = risks
    .slice(0, maxPods)
    .map(({ pod, node, detail }) => `  ${pod} on ${node} ${detail}`);
  if (risks.length > maxPods) {
    podLines.push(`  and ${risks.length - maxPods} more; drain-check -o wide lists them all`);
  }
  return [`${kind}: ${title}`, ...podLines, `  help: ${help}`];
}
