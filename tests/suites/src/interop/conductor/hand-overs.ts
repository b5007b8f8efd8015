import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import type { AuditedCall } from '../../checks/audit-log.js';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { startRecording, type StoredChange } from '../../checks/recording.js';
import { isConductorPod } from '../../checks/storage-operator.js';
import type { Clusters } from '../landscape/clusters.js';
import { readWrites } from '../scenes/audit.js';
import { conductorUser } from './conductors.js';
import { isSelected, nameOf } from './observer.js';

/** What a conductor's drain has left on a node, in words. */
export const drainMarksOn = (node: Node): readonly string[] => [
  ...unless(node.spec?.unschedulable !== true, `${nameOf(node)} is cordoned`),
  ...[marks.cordonOwner, marks.drain, marks.drainRefused].flatMap((mark) =>
    unless(node.metadata?.annotations?.[mark] === undefined, `${nameOf(node)} has ${mark}`),
  ),
];

/**
 * Call it before a rollout. Returns the check for its end: machine-controller-manager got no pod
 * but the conductor's own.
 */
export async function followHandOvers(
  clusters: Clusters,
  signal: AbortSignal,
): Promise<() => Promise<Check>> {
  const { client } = clusters.target;
  const recording = await startRecording(client, [resources.nodes, resources.pods], signal);
  const { items: pods } = await client.list<Pod>(resources.pods);
  return () =>
    eventually(
      'each node was cordoned and empty when it was selected, no pod was deleted, and no mark is left',
      async () => {
        const { items: nodes } = await client.list<Node>(resources.nodes);
        const selections = problemsAtSelection(pods, recording.changes());
        const writes = (await readWrites(clusters)).filter(({ plural }) => plural === 'pods');
        return {
          figures: `${writes.filter(({ subresource }) => subresource === 'eviction').length} evictions`,
          problems: [
            ...nodes
              .map(nameOf)
              .flatMap((name) => selections.get(name) ?? `${name} was not selected`),
            ...writes
              .filter(isForeignRemoval)
              .map(
                ({ user, verb, subresource = verb, name }) =>
                  `${subresource} of ${name} by ${user}`,
              ),
            ...nodes.flatMap(drainMarksOn),
          ],
        };
      },
    );
}

/** The owner's `roll` is a conductor too. A simulated kubelet deletes a pod that has ended. */
const isForeignRemoval = ({ verb, subresource, user, name }: AuditedCall): boolean =>
  subresource === 'eviction'
    ? ![conductorUser, 'person'].includes(user) && !isConductorPod(name)
    : verb.startsWith('delete') && user !== 'simulation';

/**
 * Replays what was stored, and returns for each node what was wrong with the first version that was
 * selected.
 */
function problemsAtSelection(
  initial: readonly Pod[],
  changes: readonly StoredChange[],
): ReadonlyMap<string, readonly string[]> {
  const places = new Map(initial.map((pod) => [pod.metadata?.name ?? '', pod.spec?.nodeName]));
  const problemsByNode = new Map<string, readonly string[]>();
  for (const { plural, type, object } of changes) {
    const node = object as Node;
    const name = object.metadata?.name ?? '';
    if (plural === 'pods') {
      places.set(name, type === 'DELETED' ? undefined : (object as Pod).spec?.nodeName);
    } else if (isSelected(node) && !problemsByNode.has(name)) {
      problemsByNode.set(name, [
        ...unless(node.spec?.unschedulable === true, `${name} was selected without a cordon`),
        ...[...places].flatMap(([pod, place]) =>
          unless(place !== name || isConductorPod(pod), `${name} was selected with pod ${pod}`),
        ),
      ]);
    }
  }
  return problemsByNode;
}
