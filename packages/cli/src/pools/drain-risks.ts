import type { Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '@gardener-inplace/declared-features';
import {
  checkDrain,
  type DrainRisk,
  type NodeObjects,
  type PoolPolicy,
} from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { newestKubelet } from '../features/groups.js';
import type { Block } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { counted, grouped } from '../output/summarize.js';
import { nowOf } from '../run-options.js';

/**
 * The drain check for some nodes, with declared features judged as the cluster's scheduler judges
 * them.
 */
export function drainRisks(
  call: Pick<Call, 'flags' | 'stderr' | 'now'>,
  { nodes, pods = [], budgets = [], volumes = [] }: NodeObjects,
  nodeNames: readonly string[],
  policy: PoolPolicy | undefined,
  onNote?: (note: string) => void,
): readonly DrainRisk[] {
  const version = call.flags['kubernetes-version'] ?? newestKubelet(nodes);
  // If no node declares anything the mechanism is off, and the scheduler ignores what pods need.
  const isDeclaring = nodes.some(({ status }) => (status?.declaredFeatures?.length ?? 0) > 0);
  const errors = new Map<Pod, string>();
  const requiredFeatures = (pod: Pod): readonly string[] => {
    const required = requiredForScheduling(pod, version);
    if (!required.ok) errors.set(pod, required.error.detail);
    return required.ok ? required.value : [];
  };
  // A rollout also names nodes that it has lost.
  const present = new Set(nodes.map(({ metadata }) => metadata?.name));
  const risks = checkDrain(
    { nodes, pods, budgets, volumes },
    {
      nodeNames: nodeNames.filter((name) => present.has(name)),
      policy,
      onNote,
      now: nowOf(call),
      ...(isDeclaring && { requiredFeatures }),
    },
  );
  if (errors.size > 0) {
    writeLine(
      call.stderr,
      `warning: declared features were not checked for ${counted(errors.size, 'pod')}: ${[...errors.values()][0]}`,
    );
  }
  return risks;
}

const riskEffectTitles = {
  blocks: 'blocks the drain',
  disrupts: 'disrupts the workload',
  delays: 'delays the drain',
} as const;
const podsPerGroup = 10;

/** One paragraph per kind of risk, the most serious first. */
export const riskBlocks = (risks: readonly DrainRisk[], isWide: boolean): readonly Block[] =>
  Object.entries(riskEffectTitles).flatMap(([effect, title]) =>
    grouped(
      risks.filter((risk) => risk.effect === effect),
      ({ kind, help }) => kind + help,
    ).map((group) => {
      const shown = isWide ? group : group.slice(0, podsPerGroup);
      return [
        `${group[0].kind}: ${effect === 'delays' && group[0].job ? 'delays the job' : title}`,
        ...shown.map(({ pod, node, detail }) => `  ${pod} on ${node} ${detail}`),
        ...(shown.length < group.length
          ? [`  and ${group.length - shown.length} more; drain-check -o wide lists them all`]
          : []),
        `  help: ${group[0].help}`,
      ];
    }),
  );
