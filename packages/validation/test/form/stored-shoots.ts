import fc from 'fast-check';
import { forbidden, mergeCloudProfile, type Rule, type ShootUpdate } from '../../src/index.js';
import { shoot, type ShootPart } from '../builders.js';

const now = '2026-06-01T00:00:00Z';
const past = '2026-01-01T00:00:00Z';
const future = '2027-01-01T00:00:00Z';

/** The first value most of the time, so that many cases have nothing else wrong. */
const mostly = <T>(weight: number, usual: T, ...odd: readonly T[]): fc.Arbitrary<T> =>
  fc.oneof(
    { weight, arbitrary: fc.constant(usual) },
    { weight: 1, arbitrary: fc.constantFrom(...odd) },
  );

const rarely = (weight: number, ...parts: readonly object[]): fc.Arbitrary<object> =>
  mostly<object>(weight, {}, ...parts);
const merged = (...parts: readonly fc.Arbitrary<object>[]): fc.Arbitrary<object> =>
  fc.tuple(...parts).map((each) => Object.assign({}, ...each) as object);

const lifeCycle = rarely(
  2,
  { classification: 'preview' },
  { classification: 'deprecated', expirationDate: future },
  { expirationDate: past },
  { expirationDate: 'soon' },
  { lifecycle: [{ classification: 'supported', startTime: future }] },
  { lifecycle: [{ classification: 'supported' }, { classification: 'expired', startTime: past }] },
  { fromNewerGardener: true },
);

const kubernetesVersions = [
  '1.30.2',
  '1.31.0',
  '1.32.1',
  '1.33.0-rc1',
  '1.33.0',
  '1.33.2',
  '1.34.1',
  '1.34.2',
  '1.35.0',
  '1.36.3',
  '1.37.0',
  '1.38.0',
  '1.39.0',
  '1.40.0',
  'not.a.version',
];
const imageVersions = ['1.0.0', '2.0', '2.0.5', '3.0.0', '4.0.0', '5.0.0', 'latest'];

const imageVersion = (version: string): fc.Arbitrary<object> => {
  const minimum = imageVersions[Math.max(0, imageVersions.indexOf(version) - 1)];
  const inPlaceUpdates = { supported: true, minVersionForUpdate: minimum };
  return merged(
    fc.constant({ version }),
    mostly<object>(
      3,
      { inPlaceUpdates },
      {},
      { inPlaceUpdates: { supported: true } },
      { inPlaceUpdates: { supported: true, minVersionForUpdate: '1.0.0' } },
      { inPlaceUpdateConfig: { supported: true, minVersionForInPlaceUpdate: minimum } },
      { inPlaceUpdates, inPlaceUpdateConfig: { supported: false } },
    ),
    lifeCycle,
    rarely(
      6,
      { architectures: ['arm64'] },
      { capabilityFlavors: [{ architecture: ['amd64'], hypervisor: ['gen1'] }] },
    ),
    rarely(
      4,
      { cri: [{ name: 'containerd', containerRuntimes: [{ type: 'gvisor' }] }] },
      { cri: [{ name: 'docker' }] },
    ),
    rarely(8, { kubeletVersionConstraint: '>= 1.33' }, { kubeletVersionConstraint: '< 1.34' }),
  );
};

const someOf = (
  versions: readonly string[],
  entry: (version: string) => fc.Arbitrary<object>,
): fc.Arbitrary<object[]> =>
  fc
    .shuffledSubarray([...versions], { minLength: versions.length - 2 })
    .chain((some) => fc.tuple(...some.map(entry)));

const parentProfile = fc
  .tuple(
    someOf(kubernetesVersions, (version) => merged(fc.constant({ version }), lifeCycle)),
    someOf(imageVersions, imageVersion),
    someOf(['1.0.0', '3.0.0', '4.0.0'], imageVersion),
    rarely(3, {
      machineCapabilities: [
        { name: 'architecture', values: ['amd64', 'arm64'] },
        { name: 'hypervisor', values: ['gen1', 'gen2'] },
      ],
    }),
    rarely(
      8,
      { type: 'aws' },
      { limits: { maxNodesTotal: 1 } },
      { volumeTypes: [{ name: 'fast', minSize: '100Gi' }] },
    ),
  )
  .map(([versions, ours, others, capabilities, odd]) => ({
    spec: {
      type: 'metal',
      kubernetes: { versions },
      machineImages: [
        { name: 'gardenlinux', versions: ours },
        { name: 'suse', versions: others },
      ],
      machineTypes: [
        {
          name: 'm5.large',
          cpu: '2',
          memory: '8Gi',
          capabilities: { architecture: ['amd64'], hypervisor: ['gen2'] },
        },
      ],
      ...capabilities,
      ...odd,
    },
  }));

const overrides = {
  machineImages: [
    {
      name: 'gardenlinux',
      versions: [{ version: '3.0.0', expirationDate: past }, { version: '9.0.0' }],
    },
  ],
  kubernetes: { versions: [{ version: '1.34.1', expirationDate: past }] },
};

const profile = fc
  .tuple(parentProfile, mostly(4, false, true))
  .map(([parent, isNamespaced]) =>
    isNamespaced ? mergeCloudProfile(parent as never, { spec: overrides } as never) : parent,
  );

const kubelet = rarely(
  2,
  ...[
    { featureGates: { NodeDeclaredFeatures: true } },
    { featureGates: { CPUManager: true, SidecarContainers: false, FromNewerKubernetes: true } },
    { imagePullCredentialsVerificationPolicy: 'NeverVerify' },
    { failSwapOn: false, memorySwap: { swapBehavior: 'NoSwap' } },
    { podPidsLimit: 1 },
    { kubeReserved: { cpu: '4' } },
    { cpuManagerPolicy: 'newer', fromNewerGardener: 1 },
  ].map((settings) => ({ kubelet: settings })),
);

const worker = (name: string): fc.Arbitrary<object> =>
  merged(
    fc.constant({ name, minimum: 1, maximum: 1 }),
    fc.constantFrom(
      { updateStrategy: 'AutoInPlaceUpdate' },
      { updateStrategy: 'ManualInPlaceUpdate' },
      {},
    ),
    mostly(2, '1.0.0', '2.0', '3.0.0', '0.9.0')
      .chain((version) => mostly(20, { name: 'gardenlinux', version }, { name: '', version }))
      .map((image) => ({ machine: { type: 'm5.large', architecture: 'amd64', image } })),
    fc
      .tuple(
        rarely(1, { version: '1.30.2' }, { version: '1.31.0' }, { version: '1.33.0' }),
        fc.oneof(fc.constant({}), kubelet),
      )
      .map(([version, settings]) => ({ ...version, ...settings }))
      .map((kubernetes) => (Object.keys(kubernetes).length === 0 ? {} : { kubernetes })),
    rarely(
      2,
      { cri: { name: 'containerd' } },
      { cri: { name: 'containerd', containerRuntimes: [{ type: 'gvisor' }] } },
    ),
    rarely(
      3,
      { volume: { type: 'fast', size: '50Gi' } },
      { maxSurge: 0, maxUnavailable: 0 },
      { labels: { 'not a key': 'x' } },
      { controlPlane: {} },
      { fromNewerGardener: { enabled: true } },
    ),
  );

const pending = (...names: readonly string[]) => ({
  inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: names } },
});
const prepared = { phase: 'Prepared' };

const status = merged(
  rarely(
    2,
    pending('a'),
    pending('b'),
    { pendingWorkersInPlaceUpdate: ['a'] },
    { ...pending('a'), pendingWorkersInPlaceUpdate: [] },
  ),
  rarely(
    5,
    { lastOperation: { type: 'Migrate', state: 'Processing' } },
    { lastOperation: { type: 'Reconcile', state: 'Succeeded' } },
    { hibernated: true },
  ),
  rarely(1, {
    credentials: {
      rotation: {
        certificateAuthorities: prepared,
        serviceAccountKey: prepared,
        etcdEncryptionKey: prepared,
      },
    },
  }),
);

const operations = [
  'from-newer-gardener',
  'maintain;retry',
  'rotate-ca-start',
  'rotate-credentials-complete',
  'rotate-etcd-encryption-key-complete',
  'rollout-workers=a',
  'rotate-rollout-workers=a',
];

const metadata = merged(
  rarely(
    3,
    { operation: 'force-in-place-update' },
    { annotations: { 'shoot.gardener.cloud/force-in-place-update': 'true' } },
  ),
  rarely(4, ...operations.map((operation) => ({ operation }))),
  rarely(15, { deletionTimestamp: past }),
);

const storedShoot = fc
  .record({
    version: mostly(1, '1.33.2', '1.31.0', '1.33.0', '1.34.1', '1.35.0'),
    pools: fc.oneof(fc.tuple(worker('a')), fc.tuple(worker('b'), worker('a'))),
    kubernetes: kubelet,
    spec: rarely(
      2,
      { secretBindingName: 'x' },
      { credentialsBindingName: 'x' },
      { addons: {} },
      { fromNewerGardener: 1 },
    ),
    status,
    metadata,
    namespace: mostly(1, 'garden', 'garden-dev'),
  })
  .map(({ metadata: marks, namespace, pools, spec, ...parts }) => {
    const built = shoot({
      ...(parts as ShootPart),
      ...marks,
      spec: { ...spec, provider: { type: 'metal', workers: pools } },
    });
    return { ...built, metadata: { ...built.metadata, namespace, uid: '1' } };
  });

const withdrawn: Rule<ShootUpdate> = {
  id: 'OURS-01',
  sentence: 'No pool runs a version that we have withdrawn.',
  condition: 'Forbidden for image 3.0.0 and Kubernetes 1.32.1.',
  source: 'this test',
  check: ({ pairs }) =>
    pairs
      .filter(({ pool }) => pool.image?.version === '3.0.0' || pool.version === '1.32.1')
      .map(({ pool }) => forbidden(pool.path)),
};

/**
 * A Shoot with a pool `a`, its profile and the options. Some break rules already, as those of other
 * Gardener releases do.
 */
export const storedCases = fc.record({
  shoot: storedShoot,
  cloudProfile: profile,
  options: fc.record({
    now: fc.constant(now),
    strict: fc.boolean(),
    rules: mostly<readonly Rule<ShootUpdate>[]>(4, [], [withdrawn]),
    vocabulary: fc.constantFrom('shipped' as const, 'gep' as const),
  }),
});
