import { marks, type Node, type ObjectMeta, resources } from '@gardener-inplace/api';
import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';
import { gpuNode, interruptAt, startShootCluster } from './shoot-cluster.js';

interface Printed {
  readonly items: readonly {
    readonly kind: string;
    readonly metadata: ObjectMeta;
    readonly rules?: readonly AccessRule[];
    readonly data?: object;
    readonly spec?: { readonly validations?: readonly { readonly expression: string }[] };
  }[];
}

const manifests = (flags: string) => runCommand(`manifests conductor -o json ${flags}`.split(' '));

it('grants one Lease and one ConfigMap by name, and creates nothing but Events and evictions', async () => {
  const { items } = JSON.parse(
    (await manifests('--image inplace:1 -n tools --pools gpu --window shoot')).stdout,
  ) as Printed;
  const rules = items.flatMap((item) => item.rules ?? []);
  expect(
    rules.map(({ verbs, resources, resourceNames = [] }) =>
      [...verbs, ...resources, ...resourceNames].join(' '),
    ),
  ).toEqual([
    'list watch patch nodes',
    'list watch pods',
    'list watch poddisruptionbudgets',
    'list watch persistentvolumes',
    'list watch resourceslices',
    'create pods/eviction',
    'get patch leases inplace-conductor-gpu',
    'get configmaps shoot-info',
    'create patch events',
    'create patch events',
    'list leases',
  ]);
  expect(items.flatMap(({ data }) => data ?? [])).toEqual([
    { 'config.yaml': 'maxUnavailable: 1\nwindow: shoot\n' },
  ]);
});

it.each([
  ['-n tools --pools gpu', '--image'],
  ['--image inplace:1 -n tools', '--pools'],
  ['--image inplace:1 -n tools --pools gpu,GPU', '--pools'],
  ['--image inplace:1 -n tools --pools gpu --soak long', '--soak'],
])('refuses %s, naming %s', async (flags, flag) => {
  expect(await manifests(flags)).toEqual({
    code: 1,
    stdout: '',
    stderr: expect.stringContaining(flag),
  });
});

it('probes the port that the command opens', async () => {
  const { stdout } = await manifests('--image inplace:1 -n tools --pools gpu');
  expect(stdout).toMatch(
    /"--probe-port=8081".*"containerPort": 8081.*livenessProbe.*readinessProbe/s,
  );
});

it('gives the conductors of two pools no object in common', async () => {
  const { items } = JSON.parse(
    (await manifests('--image inplace:1 -n tools --pools gpu,storage')).stdout,
  ) as Printed;
  const names = items.map(({ kind, metadata }) => `${kind} ${metadata.namespace} ${metadata.name}`);
  expect([...new Set(names)]).toEqual(names);
  expect(names).toContain('ValidatingAdmissionPolicyBinding undefined inplace-conductor-storage');
});

// The real API server evaluates the policy in `npm run e2e -- manifests`.
it('allows in its admission policy exactly the marks that a rollout with canaries writes', async () => {
  const shoot = await startShootCluster(['a', 'b']);
  const written = new Set<string>();
  const finish = (name: string, annotations: Readonly<Record<string, string>>): void => {
    const node = gpuNode(name, {}, 'UpdateSuccessful');
    shoot.cluster.store.put(resources.nodes, {
      ...node,
      metadata: { ...node.metadata, annotations },
    });
  };
  // With this annotation, the conductor leaves the autoscaler's own to the pool's controller.
  shoot.onSelected = (name) =>
    finish(name, {
      [marks.autoscalerScaleDownDisabledByUs]: 'true',
      [marks.autoscalerScaleDownDisabled]: 'false',
    });
  shoot.cluster.onWrite(({ name, userAgent, before, after }) => {
    if (!['a', 'b'].includes(name) || !userAgent?.includes('kubectl-inplace')) return;
    const labelsAndAnnotations = (node: Node | undefined) => ({
      ...node?.metadata?.labels,
      ...node?.metadata?.annotations,
    });
    const old = labelsAndAnnotations(before);
    const now = labelsAndAnnotations(after);
    for (const key of Object.keys({ ...old, ...now })) {
      if (old[key] !== now[key]) written.add(key);
    }
  });
  const report = (state: string): void => {
    const annotations = { [marks.staging]: JSON.stringify({ state, checksum: 'new' }) };
    shoot.cluster.store.put(resources.nodes, {
      ...shoot.node('a'),
      metadata: { ...shoot.node('a')?.metadata, annotations },
    });
  };
  report('waiting');
  await shoot.run('roll gpu --yes --canary 1 --soak 1h', interruptAt('stages its update first'));
  report('staged');
  await shoot.run('roll gpu --yes --canary 1 --soak 1h', interruptAt('lasts until'));
  const { code } = await shoot.run('roll gpu --yes', {
    now: () => new Date('2026-11-30T13:00:00Z'),
  });
  await shoot.stop();

  const { items } = JSON.parse(
    (await manifests('--image inplace:1 -n tools --pools gpu')).stdout,
  ) as Printed;
  const expressions = items
    .flatMap(({ spec }) => spec?.validations ?? [])
    .map(({ expression }) => expression);
  const allowed = expressions.flatMap(
    (expression) => JSON.parse(/key in (\[.*?\])/.exec(expression)?.[1] ?? '[]') as string[],
  );
  // No drain is canceled or delayed here, and the fields of `spec` are not marks.
  const unused = [
    marks.drainRefused,
    marks.drainNotBefore,
    marks.excludedByUs,
    marks.excludeFromLoadBalancers,
  ];
  expect([code, new Set([...written, ...unused, 'taints', 'unschedulable'])]).toEqual([
    0,
    new Set(allowed),
  ]);
});
