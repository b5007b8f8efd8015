import { type Node, resources } from '@gardener-inplace/api';
import type { Check } from '../../../checks/check.js';
import { eventually, unless } from '../../../checks/eventually.js';
import type { Stage } from './stage.js';
import { look } from './views.js';

const key = 'example.com/rack-owner';
const value = 'storage';

const lostOn = ({ metadata, spec, status }: Node): readonly string[] =>
  [
    ...unless(metadata?.labels?.[key] === value, 'label'),
    ...unless(metadata?.annotations?.[key] === value, 'annotation'),
    ...unless(spec?.taints?.some((taint) => taint.key === key) === true, 'taint'),
    ...unless(status?.conditions?.some(({ type }) => type === key) === true, 'condition'),
  ].map((mark) => `${metadata?.name} lost its ${mark}`);

/**
 * Gives every node a label, an annotation, a taint and a condition of another tool. Returns the
 * check for after the rollout.
 */
export async function markNodes({ client }: Stage): Promise<() => Promise<Check>> {
  const before = await look(client);
  for (const { metadata: { name = '' } = {} } of before.nodes()) {
    // Conflicts with the kubelet are tried again. If the marks never arrive, the check fails.
    await eventually('', async () => {
      const node = await client.get<Node>(resources.nodes, { name });
      const metadata = {
        resourceVersion: node.metadata?.resourceVersion,
        labels: { [key]: value },
        annotations: { [key]: value },
      };
      const spec = { taints: [...(node.spec?.taints ?? []), { key, effect: 'PreferNoSchedule' }] };
      await client.patch(resources.nodes, { name }, { type: 'merge', body: { metadata, spec } });
      return { problems: [] };
    });
    const status = { conditions: [{ type: key, status: 'True' }] };
    await client.patch(
      resources.nodes,
      { name },
      { type: 'strategic', body: { status } },
      { subresource: 'status' },
    );
  }
  const machinesOf = (world: typeof before): string =>
    String(
      world
        .machines()
        .map(({ metadata }) => `${metadata?.name} ${metadata?.uid}`)
        .sort(),
    );
  return async () => {
    const after = await look(client);
    return {
      title: 'rest: the machines are the same, and the nodes have kept the marks of another tool',
      figures: `${after.nodes().length} nodes`,
      problems: [
        ...unless(
          machinesOf(after) === machinesOf(before),
          `the machines are ${machinesOf(after)}`,
        ),
        ...after.nodes().flatMap(lostOn),
      ],
    };
  };
}
