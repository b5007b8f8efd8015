// Formats the result of `features --kubelet-version` for a human reader.
import { groupBy } from '@gardener-inplace/api/internal';
import type { Preflight } from '@gardener-inplace/declared-features';
import { type Block, type Table, table } from '../output/block.js';

type Lines = readonly string[];

const noChanges = ['No declared features would change.'];

/** Describes how a new kubelet version changes the nodes' features, and what that does to pods. */
export function preflightBlocks(preflight: Preflight): readonly Block[] {
  const { changes, order } = preflight;

  // There can be consequences without changes: a newer kubelet may reject a pod that an older one
  // did not check, although both declare the same features.
  const consequences = describeConsequences(preflight);
  if (changes.length === 0 && consequences.length === 0) return [noChanges];

  const blocks: Block[] = [
    changes.length === 0 ? noChanges : changesTable(changes),
    ...consequences,
  ];
  if (order.length > 0) blocks.push([`Safe update order: ${order.join(', ')}`]);
  return blocks;
}

/** Builds a table in which nodes that gain and lose the same features share a row. */
function changesTable(changes: Preflight['changes']): Table {
  const groups = groupBy(changes, ({ gained, lost }) => `${gained.join(',')}/${lost.join(',')}`);
  const rows = [...groups.values()].map((group) => {
    const [{ gained, lost }] = group;
    const nodes = group.map(({ node }) => node);
    return [nodes.length, gained.join(','), lost.join(','), nodes.join(',')];
  });
  return table(['COUNT', 'GAINS', 'LOSES', 'NODES'], rows);
}

function describeConsequences(preflight: Preflight): readonly Lines[] {
  const blockedNodes = preflight.blocked.map(
    ({ node, features, pods }) =>
      `Do not update ${node}: ${features.join(', ')} would be missing for ${pods.length} of its pods`,
  );
  const uncheckedPods = preflight.unreadable.map(
    ({ namespace, name, detail }) => `Not checked: pod ${namespace}/${name}: ${detail}`,
  );
  return [
    listPods('Pods rejected when their kubelet restarts', preflight.refused),
    listPods('Pods that keep running without the feature', preflight.ignored),
    listPods('Pods that no node could run', preflight.stranded),
    blockedNodes,
    uncheckedPods,
  ].filter((lines) => lines.length > 0);
}

/** Lists pods under a title, each as `lab/web on gpu-1 needs VolumeBindMountOptions`. */
function listPods(title: string, pods: Preflight['refused']): Lines {
  if (pods.length === 0) return [];

  const lines = pods.map(
    ({ namespace, name, node, missing }) =>
      `  ${namespace}/${name} on ${node} needs ${missing.join(', ')}`,
  );
  return [`${title}:`, ...lines];
}
