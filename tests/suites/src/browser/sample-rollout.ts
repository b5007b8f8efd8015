import { Readable } from 'node:stream';
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { run } from '@gardener-inplace/cli';

/**
 * A manual pool in three zones whose nodes wait for an update. The fifth is held, and the ninth has
 * failed if there is a `failure`. The last is new, and has the target versions.
 */
const sampleNodes = (count: number, prefix: string, failure: string | undefined): readonly Node[] =>
  Array.from({ length: count }, (_, index) => {
    const isFailed = index === 8 && failure !== undefined;
    const isNew = index === count - 1;
    const nodeInfo = {
      kubeletVersion: isNew ? 'v1.36.2' : 'v1.35.4',
      osImage: `Garden Linux ${isNew ? '1592.4' : '1592.1'}`,
    };
    const update = {
      type: marks.inPlaceCondition,
      status: 'True',
      reason: 'UpdateFailed',
      lastTransitionTime: '2027-03-01T21:30:00Z',
    };
    return {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: {
        name: `${prefix}-${String(index + 1).padStart(2, '0')}`,
        labels: {
          [marks.pool]: 'gpu',
          [marks.zone]: `rack-${'abc'.charAt(Math.floor((index * 3) / count))}`,
          ...(!isNew && { [marks.candidate]: 'true' }),
          ...(isFailed && { [marks.selected]: 'true', [marks.updateResult]: 'failed' }),
        },
        annotations: {
          ...(index === 4 && { 'inplace.gardener.cloud/hold': '{"reason":"training run"}' }),
          ...(isFailed && { [marks.updateFailedReason]: failure }),
        },
      },
      status: {
        nodeInfo,
        conditions: [{ type: 'Ready', status: 'True' }, ...(isFailed ? [update] : [])],
      },
    } as Node;
  });

/**
 * A replica of one application on each node. Without pods, a forecast has no trial after the
 * canary.
 */
const samplePod = ({ metadata }: Node): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    namespace: 'apps',
    name: `shop-${metadata?.name}`,
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'shop', uid: 'shop', controller: true },
    ],
  },
  spec: {
    nodeName: metadata?.name ?? '',
    containers: [{ name: 'shop', image: 'registry.example/shop' }],
  },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

const shootInfo = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { namespace: 'kube-system', name: 'shoot-info' },
  data: { projectName: 'dev', shootName: 'demo' },
};

export const samplePolicy = '--window 22:00-04:00 --minutes-per-node 45'.split(' ');

export interface Sample {
  readonly count: number;
  readonly prefix: string;
  readonly failure?: string;
  readonly hasPods?: boolean;
}

/** What `kubectl inplace ARGS -o html` prints for the sample pool. */
export async function samplePage(
  args: readonly string[],
  { count, prefix, failure, hasPods }: Sample,
): Promise<string> {
  const nodes = sampleNodes(count, prefix, failure);
  const pods = hasPods === true ? nodes.map(samplePod) : [];
  let page = '';
  let errors = '';
  const code = await run([...args, '-f', '-', '-o', 'html'], {
    stdin: Readable.from([
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [shootInfo, ...nodes, ...pods] }),
    ]),
    stdout: {
      write: (text) => {
        page += text;
      },
    },
    stderr: {
      write: (text) => {
        errors += text;
      },
    },
    env: {},
    now: () => new Date('2027-03-01T21:45:00Z'),
  });
  if (code !== 0) {
    throw new Error(`kubectl inplace ${args.join(' ')} exited with ${code}: ${errors}`);
  }
  return page;
}
