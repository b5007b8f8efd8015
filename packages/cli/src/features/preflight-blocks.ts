import type { Preflight } from '@gardener-inplace/declared-features';
import { type Block, table } from '../output/block.js';

/** Describes, in human-readable form, what a change of the kubelet version does to pods. */
export function preflightBlocks({
  changes,
  refused,
  ignored,
  stranded,
  order,
  blocked,
  unreadable,
}: Preflight): readonly Block[] {
  const consequences = [
    pods('Pods rejected when their kubelet restarts', refused),
    pods('Pods that keep running without the feature', ignored),
    pods('Pods that no node could run', stranded),
    blocked.map(
      ({ node, features, pods: victims }) =>
        `Do not update ${node}: ${features.join(', ')} would be missing for ${victims.length} of its pods`,
    ),
    unreadable.map(
      ({ namespace, name, detail }) => `Not checked: pod ${namespace}/${name}: ${detail}`,
    ),
  ].filter(({ length }) => length > 0);
  // A newer kubelet may refuse what an older one passed over, though both declare the same.
  if (changes.length === 0 && consequences.length === 0) return [nothingDeclared];
  return [
    changes.length === 0
      ? nothingDeclared
      : table(['COUNT', 'GAINS', 'LOSES', 'NODES'], alike(changes)),
    ...consequences,
    ...(order.length === 0 ? [] : [[`Safe update order: ${order.join(', ')}`]]),
  ];
}

const nothingDeclared = ['No declared features would change.'];

/** Nodes that gain and lose the same share a row. */
function alike(changes: Preflight['changes']): readonly (readonly (string | number)[])[] {
  const rows = new Map<
    string,
    { readonly gains: string; readonly loses: string; readonly nodes: string[] }
  >();
  for (const { node, gained, lost } of changes) {
    const gains = gained.join(',');
    const loses = lost.join(',');
    const row = rows.get(`${gains}/${loses}`) ?? { gains, loses, nodes: [] };
    row.nodes.push(node);
    rows.set(`${gains}/${loses}`, row);
  }
  return [...rows.values()].map(({ gains, loses, nodes }) => [
    nodes.length,
    gains,
    loses,
    nodes.join(','),
  ]);
}

const pods = (title: string, affected: Preflight['refused']): readonly string[] =>
  affected.length === 0
    ? []
    : [
        `${title}:`,
        ...affected.map(
          ({ namespace, name, node, missing }) =>
            `  ${namespace}/${name} on ${node} needs ${missing.join(', ')}`,
        ),
      ];
