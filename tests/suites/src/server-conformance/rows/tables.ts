// What `kubectl get` and `kubectl explain` print.
import { until } from '@gardener-inplace-tests/cluster/until';
import type { Session } from '../session/session.js';
import { budget, node, pod } from './objects.js';
import { podStates } from './pod-states.js';
import type { Row } from './row.js';

const nodes = '/api/v1/nodes';
const pools = '/apis/inplace.gardener.cloud/v1alpha1/inplacepools';
const type = 'application/merge-patch+json';

/** In its ninth year or later, an age is the same for a whole year. */
const longAgo = '2001-01-01T00:00:00Z';

/**
 * The cells of each line. Ages of the row's own objects differ between the servers, and with them
 * the width of their column.
 */
const cellsIn = (text: string): readonly (readonly string[])[] =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => line.split(/ {3,}/).map((cell) => cell.replace(/^(\d+m)?\d+[sm]$/, 'AGE')));

async function get(on: Session, ...args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await on.kubectlQuietly(['get', ...args]);
  if (code !== 0 || stdout === '') throw new Error(`kubectl get printed no table: ${stderr}`);
  on.record(`get ${args.join(' ')}`, cellsIn(stdout));
}

/** Records the header, the object, and the object again after the change. */
async function watch(
  on: Session,
  args: readonly string[],
  change: () => Promise<unknown>,
): Promise<void> {
  const stop = new AbortController();
  let said = '';
  const watching = on.kubectlQuietly(['get', ...args, '--watch'], {
    signal: stop.signal,
    onOutput: (text) => {
      said += text;
    },
  });
  try {
    await until('the first table', () => said.split('\n').length > 2);
    await change();
    await until('the change', () => said.split('\n').length > 3);
  } finally {
    stop.abort();
    await watching;
  }
  on.record(`watch ${args.join(' ')}`, cellsIn(said).slice(0, 3));
}

const ready = (status: string) => [{ type: 'Ready', status }];

const nodeStates: readonly {
  readonly labels?: object;
  readonly spec?: object;
  readonly status?: object;
}[] = [
  {},
  { spec: { unschedulable: true }, status: { conditions: ready('False') } },
  {
    labels: {
      'kubernetes.io/role': 'b',
      'node-role.kubernetes.io/a': '',
      'node-role.kubernetes.io/b': '',
    },
  },
  { status: { conditions: ready('Unknown'), nodeInfo: { architecture: 'arm64' } } },
  {
    status: {
      conditions: ready('True'),
      addresses: [
        { type: 'Hostname', address: 'host' },
        { type: 'ExternalIP', address: '192.0.2.1' },
        { type: 'InternalIP', address: '192.0.2.2' },
      ],
      nodeInfo: {
        kubeletVersion: 'v1.36.2',
        osImage: 'Debian 13',
        kernelVersion: '6.12.1',
        containerRuntimeVersion: 'containerd://2.1.0',
      },
    },
  },
];

const eventStates: readonly {
  readonly note?: string;
  readonly regarding?: object;
  readonly series?: object;
}[] = [
  {},
  { note: ' padded\n', regarding: { kind: 'Pod', name: 'p', fieldPath: 'spec.containers{main}' } },
  {
    regarding: { kind: 'Node' },
    series: { count: 3, lastObservedTime: '2011-01-01T00:00:00.000000Z' },
  },
];

export const tables: readonly Row[] = [
  {
    title: 'table of nodes: plain, wide, sorted, and a cordon in a watch',
    run: async (on) => {
      for (const [index, { labels, ...rest }] of nodeStates.entries()) {
        const metadata = { name: `${on.name}-${index}`, labels: { row: on.name, ...labels } };
        await on.made('POST', nodes, { body: node('', { metadata, ...rest }) });
      }
      await get(on, 'nodes', '-l', `row=${on.name}`, '--chunk-size=2');
      await get(on, 'nodes', '-l', `row=${on.name}`, '-o', 'wide', '--show-labels');
      await get(on, 'nodes', '-l', `row=${on.name}`, '--sort-by=.status.nodeInfo.kubeletVersion');
      const name = `${on.name}-4`;
      await watch(on, ['node', name], () =>
        on.made('PATCH', `${nodes}/${name}`, { type, body: { spec: { unschedulable: true } } }),
      );
    },
  },
  {
    title: 'table of pods: in every state, in all namespaces, and in a watch',
    run: async (on) => {
      const pods = `${await on.inNamespace()}/pods`;
      for (const [name, { spec, status, isDeleted }] of Object.entries(podStates(longAgo))) {
        const metadata = { labels: { row: on.name }, finalizers: ['example.org/hold'] };
        await on.made('POST', pods, { body: pod(name, { metadata, ...(spec && { spec }) }) });
        if (status) await on.made('PATCH', `${pods}/${name}/status`, { type, body: { status } });
        if (isDeleted) await on.made('DELETE', `${pods}/${name}`);
      }
      await get(on, 'pods', '-n', on.name, '-o', 'wide');
      await get(on, 'pods', '-A', '-l', `row=${on.name}`);
      const fail = () =>
        on.made('PATCH', `${pods}/new/status`, { type, body: { status: { phase: 'Failed' } } });
      await watch(
        on,
        ['pods', '-A', '-l', `row=${on.name}`, '--field-selector=metadata.name=new'],
        fail,
      );
    },
  },
  {
    title: 'table of Events and of disruption budgets',
    run: async (on) => {
      await on.inNamespace();
      const eventTime = longAgo.replace('Z', '.000000Z');
      const event = {
        eventTime,
        type: 'Warning',
        reason: 'Failed',
        action: 'Update',
        reportingController: 'a.b/c',
        reportingInstance: 'd',
      };
      for (const [index, more] of eventStates.entries()) {
        const regarding = { kind: 'Pod', ...more.regarding, namespace: on.name };
        const body = { metadata: { name: `e${index}` }, ...event, ...more, regarding };
        await on.made('POST', `/apis/events.k8s.io/v1/namespaces/${on.name}/events`, { body });
      }
      await get(on, 'events', '-n', on.name, '-o', 'wide', '--field-selector=reason=Failed');
      await on.kubectl(['events', '-n', on.name, '--for=pod/p']);
      await on.call(
        'GET',
        `/api/v1/namespaces/${on.name}/events?fieldSelector=involvedObject.kind=Node`,
      );
      const budgets = `/apis/policy/v1/namespaces/${on.name}/poddisruptionbudgets`;
      await on.made('POST', budgets, { body: budget('a', { app: 'a' }, { minAvailable: 2 }) });
      await on.made('POST', budgets, {
        body: budget('b', { app: 'b' }, { maxUnavailable: '10%' }),
      });
      await get(on, 'pdb', '-n', on.name);
    },
  },
  {
    title: 'table of InPlacePools: new, in a watch, and wide',
    run: async (on) => {
      const spec = { nodeSelector: {}, upToDate: ['true'], reboot: 'Always', target: '6.12.2' };
      await on.made('POST', pools, {
        body: {
          apiVersion: 'inplace.gardener.cloud/v1alpha1',
          kind: 'InPlacePool',
          metadata: { name: on.name },
          spec,
        },
      });
      const conditions = [
        {
          type: 'Ready',
          status: 'True',
          reason: 'RolledOut',
          message: '',
          lastTransitionTime: longAgo,
        },
        {
          type: 'Complete',
          status: 'False',
          reason: 'Updating',
          message: '',
          lastTransitionTime: longAgo,
        },
      ];
      const status = { nodes: 4, updatedNodes: 2, updatingNodes: 1, failedNodes: 0, conditions };
      await watch(on, ['inplacepool', on.name], () =>
        on.made('PATCH', `${pools}/${on.name}/status`, { type, body: { status } }),
      );
      await get(on, 'ipp', on.name, '-o', 'wide');
    },
  },
  {
    title: 'table of fields: kubectl explain of an InPlacePool',
    run: async (on) => {
      // A real server publishes a new definition a moment after it serves it.
      await on.until(
        '/openapi/v3/apis/inplace.gardener.cloud/v1alpha1',
        ({ code }) => code === 200,
      );
      for (const field of [
        'spec',
        'spec.policy',
        'spec.policy.soak',
        'spec.policy.checks',
        'status',
      ]) {
        await on.kubectl(['explain', `inplacepool.${field}`]);
      }
    },
  },
];
