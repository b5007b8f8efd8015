import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { reviewInPlacePool } from '../src/index.js';

const pool = (spec: object = {}, name = 'metal'): InPlacePool => ({
  metadata: { name },
  spec: { nodeSelector: {}, upToDate: ['ask'], apply: ['update'], ...spec },
});
const node = (name: string, kubeletVersion: string, isControlPlane = false): Node => ({
  metadata: { name, labels: isControlPlane ? { [marks.controlPlane]: '' } : {} },
  status: { nodeInfo: { kubeletVersion } },
});
const hook = (more: object) => ({ policy: { hooks: [{ name: 'chat', ...more }] } });

it.each<[object, string[]]>([
  [{}, []],
  [{ apply: undefined, reboot: 'Always' }, []],
  [hook({ secret: 'ops/chat' }), []],
  [{ apply: undefined }, ['spec.apply']],
  [{ upToDate: [] }, ['spec.upToDate']],
  [{ upToDate: 'true' }, ['spec.upToDate']],
  [{ rebot: 'Always' }, ['spec.rebot']],
  [{ interval: '1s' }, ['spec.interval']],
  [{ kubernetesVersion: 'latest' }, ['spec.kubernetesVersion']],
  [
    { nodeSelector: { matchExpressions: [{ key: 'a', operator: 'In' }] } },
    ['spec.nodeSelector.matchExpressions[0].values'],
  ],
  [hook({ command: ['id'] }), ['spec.policy.hooks[0].command']],
  [hook({ secretDirectory: '/var/run/secrets' }), ['spec.policy.hooks[0].secretDirectory']],
  [hook({ secret: 'ops-2/chat' }), ['spec.policy.hooks[0].secret']],
  [{ policy: { owner: 'ops' } }, ['spec.policy.owner']],
  [{ after: ['gpus'] }, ['spec.after[0]']],
])('a pool with %j has errors at %j', (spec, fields) => {
  const { errors } = reviewInPlacePool(pool(spec), {
    namespace: 'ops',
    pools: [pool({ after: ['metal'] }, 'gpus')],
  });
  expect([...new Set(errors.map(({ field }) => field))]).toEqual(fields);
});

it.each<[string, string, string, string | undefined, string | undefined]>([
  ['1.33.5', 'v1.33.4', 'v1.33.4', undefined, undefined],
  ['1.34.3', 'v1.33.4', 'v1.33.4', undefined, 'API_SERVER_BEHIND'],
  ['1.34.3', 'v1.34.3+k3s1', 'v1.33.4+k3s1', undefined, undefined],
  ['1.34.3', 'v1.34.3', 'v1.32.4', undefined, 'VERSION_REFUSED'],
  ['1.35.0', 'v1.33.4', 'v1.33.4', 'VERSION_REFUSED', 'VERSION_REFUSED'],
  ['1.33.3', 'v1.33.4', 'v1.33.3-eks-1', 'VERSION_REFUSED', undefined],
  ['1.33.5', '', 'v1.33.4', 'VERSION_REFUSED', 'API_SERVER_BEHIND'],
])(
  'for %s, a control plane node with "%s" and a worker with %s are refused with %s and %s',
  (kubernetesVersion, control, worker, ...codes) => {
    const { refusals } = reviewInPlacePool(pool({ kubernetesVersion }), {
      nodes: [node('c', control, true), node('w', worker)],
    });
    expect([refusals['c']?.code, refusals['w']?.code]).toEqual(codes);
  },
);

it.each([
  ['v1.34.0', undefined],
  ['v1.33.9', 'API_SERVER_BEHIND'],
  [undefined, 'API_SERVER_BEHIND'],
])('without control plane nodes, the server version %s gives %s', (serverVersion, code) => {
  const { refusals } = reviewInPlacePool(pool({ kubernetesVersion: '1.34.3' }), {
    nodes: [node('w', 'v1.33.4')],
    serverVersion,
  });
  expect(refusals['w']?.code).toBe(code);
});

it.each([
  ['1.34.3', undefined, 0],
  ['1.34.4', undefined, 1],
  [undefined, undefined, 1],
  ['1.34.4', '1.34.2', 1],
  ['1.34.4', '1.34.4', 0],
])(
  'while 1.34.3 is pending, the version %s with the force %s has %d errors',
  (kubernetesVersion, force, count) => {
    const metadata = {
      name: 'metal',
      annotations: force === undefined ? {} : { [marks.forceVersion]: force },
    };
    const changed = {
      ...pool({ kubernetesVersion }),
      metadata,
      status: { pendingKubernetesVersion: '1.34.3' },
    };
    expect(reviewInPlacePool(changed).errors).toHaveLength(count);
  },
);

const workers = [{ key: marks.controlPlane, operator: 'DoesNotExist' }];
it.each<[object, number]>([
  [{}, 0],
  [{ matchExpressions: workers }, 0],
  [{ matchLabels: { 'node-restriction.kubernetes.io/pool': 'a', gpu: 'yes' } }, 0],
  [{ matchLabels: { gpu: 'yes' } }, 1],
  [{ matchLabels: { 'kubernetes.io/hostname': 'a' } }, 1],
  [{ matchLabels: { gpu: 'yes' }, matchExpressions: workers }, 1],
])('the selector %j gets %d warnings about kubelets', (nodeSelector, count) => {
  expect(reviewInPlacePool(pool({ nodeSelector })).warnings).toHaveLength(count);
});

it.each<[object, string[]]>([
  [
    {
      upToDate: ['test', '!', '-e', '/run/reboot-required'],
      apply: ['sh', '-ce', 'get $TARGET && go'],
    },
    [],
  ],
  [{ upToDate: ['test', '-e', '/run/reboot-required'] }, ['spec.upToDate']],
  [{ upToDate: ['test', '', '-e', '/flag'] }, ['spec.upToDate']],
  [{ upToDate: ['test ! -e /flag'] }, ['spec.upToDate']],
  [{ prepare: ['get', '$TARGET'], apply: ['get', '&&', 'go'] }, ['spec.prepare', 'spec.apply']],
  [{ apply: ['tar', '-C', '/opt', '-xf', '$TARGET.tgz'] }, ['spec.apply']],
  [{ nodeSelector: { matchLabels: null } }, ['spec.nodeSelector.matchLabels']],
  [{ nodeSelector: { matchLabels: { [marks.controlPlane]: '' } } }, ['spec.nodeSelector']],
])('a pool with %j has warnings at %j', (spec, fields) => {
  const { warnings } = reviewInPlacePool(pool(spec), { nodes: [node('w', 'v1.33.4')] });
  expect(warnings.map((warning) => warning.split(':')[0])).toEqual(fields);
});

const ofControlPlane = { matchLabels: { [marks.controlPlane]: '' } };
it.each<[object, object, Node[], boolean]>([
  [{ nodeSelector: ofControlPlane }, {}, [], true],
  [{}, {}, [node('c', 'v1.33.4', true)], true],
  [{}, {}, [node('w', 'v1.33.4')], false],
  [{ nodeSelector: ofControlPlane, kubernetesVersion: undefined }, {}, [], false],
  [{ nodeSelector: ofControlPlane }, { kubernetesVersion: undefined }, [], false],
  [{ nodeSelector: ofControlPlane }, { nodeSelector: ofControlPlane }, [], false],
  [{ nodeSelector: ofControlPlane }, { nodeSelector: { matchLabels: { host: 'a' } } }, [], false],
  [{ nodeSelector: ofControlPlane }, { nodeSelector: {} }, [node('w', 'v1.33.4')], true],
  [{ nodeSelector: ofControlPlane }, { kubernetesVersion: '1.33.7' }, [], false],
  [{ nodeSelector: ofControlPlane, after: ['between'] }, {}, [], true],
  [{}, {}, [node('c', 'v1.34.1', true)], false],
])(
  'a pool with %j after one with %j, among %j, is warned that the control plane waits: %s',
  (spec, first, nodes, isWarned) => {
    const kubernetesVersion = '1.34.3';
    const pools = [
      pool({ kubernetesVersion, nodeSelector: { matchExpressions: workers }, ...first }, 'first'),
      pool({ after: ['first'] }, 'between'),
    ];
    const { warnings } = reviewInPlacePool(pool({ kubernetesVersion, after: ['first'], ...spec }), {
      pools,
      nodes,
    });
    expect(warnings.some((warning) => warning.endsWith('before the workers of first'))).toBe(
      isWarned,
    );
  },
);

it('a pool needs a name', () => {
  expect(reviewInPlacePool(pool({}, '')).errors).toMatchObject([
    { field: 'metadata.name', type: 'Required' },
  ]);
});

it.each<[string, unknown]>([
  ['expected a set of options, not a promise', Promise.resolve({})],
  ['unknown option "nodeList"', { nodeList: [] }],
  ['"nodes" must be an array', { nodes: { items: [node('a', 'v1.34.1')] } }],
  ['"pools" must be an array', { pools: Promise.resolve([]) }],
  ['expected a Node, not the kind "Pod"', { nodes: [{ kind: 'Pod' }] }],
])('wrong surroundings are a TypeError: %s', (message, surroundings) => {
  expect(() => reviewInPlacePool(pool(), surroundings as never)).toThrow(TypeError);
  expect(() => reviewInPlacePool(pool(), surroundings as never)).toThrow(message);
});
