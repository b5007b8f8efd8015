/** Values to try, good and bad, by the dotted path of their field. */
export type Values = Readonly<Record<string, readonly unknown[]>>;

const certificate = [
  '-----BEGIN CERTIFICATE-----',
  'MIIBODCB66ADAgECAhRNT7/BNPbR96oHAAvxl+I228Eo8TAFBgMrZXAwEjEQMA4G',
  'A1UEAwwHZXhhbXBsZTAeFw0yNjEyMjUwMDEyMjRaFw0yNjEyMjYwMDEyMjRaMBIx',
  'EDAOBgNVBAMMB2V4YW1wbGUwKjAFBgMrZXADIQDFPVuANXtI5WkGnlq0Z27z/wb1',
  'tCXXACDwBM4r8du5haNTMFEwHQYDVR0OBBYEFL9w64HeJlZdXkNwpXQCLiDbaTtW',
  'MB8GA1UdIwQYMBaAFL9w64HeJlZdXkNwpXQCLiDbaTtWMA8GA1UdEwEB/wQFMAMB',
  'Af8wBQYDK2VwA0EADhn7M5kaTzuagvmrP/vxPzAwbs+pnjuGvrksSoDjVkMvIlBv',
  'BQ0Xu60X3O6Wo9FSZkZq8MronOLeAHbYtXwcCA==',
  '-----END CERTIFICATE-----',
];
const pem = certificate.join('\n');

const forFields = (prefix: string, fields: string, values: readonly unknown[]): Values =>
  Object.fromEntries(fields.split(' ').map((field) => [`${prefix}${field}`, values]));

const counts = [-2, -1, 0, 1, 2, 3, 99, 100, 101];
const flags = [true, false];
const durations = [
  '0',
  '0s',
  '-0s',
  '-1ms',
  '-1s',
  '29s',
  '30s',
  '1h30m',
  '90m',
  '4h',
  '4h0m1s',
  '1.5h',
];
const quantities = [
  '0',
  '-0',
  '-1m',
  '100m',
  '1Gi',
  '1024Mi',
  '-1Gi',
  '1e3',
  '1.5Gi',
  ' 1Gi',
  'Mi',
  2,
  -2,
];
const thresholds = [
  ...quantities.map(String),
  ...'|0%|5%|005%|100%|101%|5.5%|-5%|%|1GB|1K|1 Gi|.|-|+1|1.|Pi|E|1e'.split('|'),
];
const names = [
  'a',
  'data',
  'a-1',
  '1',
  '',
  'A',
  '-a',
  'a-',
  'a_b',
  'a.b',
  'ä',
  ...[15, 16, 64].map((length) => 'n'.repeat(length)),
];
const labelValues = [...names, 'a b', '_a', 'a.', 'a\n', 'n'.repeat(63)];
const keys = [
  ...labelValues,
  ...'example.com/a Example.com/a a--b.c/A a-.b/c a..b/c /a a/ a/b/c node.gardener.cloud/critical-components-not-ready'.split(
    ' ',
  ),
  ...[253, 254].map((length) => `${'n'.repeat(length)}/a`),
];
const maps = [...keys.map((key) => ({ [key]: 'a' })), ...labelValues.map((tier) => ({ tier }))];
const sysctls = [
  ...keys,
  ...'net.*.a net.* -net.a _a.b a._b a./b.c'.split(' '),
  'n'.repeat(255),
  `${'a.'.repeat(2043)}a`,
].flatMap((key) => [{ [key]: '1' }, { [key]: '' }]);
const taint = { key: 'a', effect: 'NoSchedule' };
const volume = { name: 'data', size: '10Gi' };
const signals =
  'memoryAvailable imageFSAvailable imageFSInodesFree nodeFSAvailable nodeFSInodesFree';
const images =
  '|a|A|a/b|A.com/b|a.com/B|a:5000/b|a:5000|a/b:1|a/*|/*|*|a*|a/*/b| a/*|a |a//b|a_b/c|a__b|a___b|a--b|a..b|[::1]:5/a|a/'.split(
    '|',
  );

export const poolValues: Values = {
  ...forFields('', 'name kubeletDataVolumeName volume.name', names),
  ...forFields('', 'minimum maximum priority', counts),
  ...forFields('', 'labels annotations', maps),
  zones: [
    ['z1'],
    ['z1', 'z1'],
    ['z1', 'z2', 'z3'],
    ['z3', 'z2', 'z1'],
    ['z1', 'z2', 'z3', 'z4', 'z5'],
  ],
  systemComponents: [{}, { allow: true }, { allow: false }],
  taints: [
    ...keys.map((key) => [{ ...taint, key }]),
    ...labelValues.map((value) => [{ ...taint, value }]),
    ...['', 'NoSchedule', 'PreferNoSchedule', 'NoExecute', 'noSchedule'].map((effect) => [
      taint,
      { ...taint, effect },
    ]),
  ],
  sysctls,
  caBundle: [
    pem,
    `# ours\n${pem}\n${pem}\n`,
    certificate.join('\r\n'),
    certificate.join(' '),
    certificate.toSpliced(3, 1).join('\n'),
    btoa(pem),
    pem.replaceAll('CERTIFICATE', 'KEY'),
    ` ${pem}`,
    '',
  ],
  dataVolumes: [
    [],
    [{ ...volume, size: '1Ti' }],
    [{ name: 'data' }],
    ...names.map((name) => [volume, { ...volume, name }]),
  ],
  'cri.containerRuntimes': [
    [],
    [{}],
    [{ type: 'gvisor' }, { type: 'kata' }],
    [{ type: 'gvisor' }, { type: 'gvisor' }],
  ],
  'machine.architecture': ['amd64', 'arm64', 'x86_64', ''],
  ...forFields(
    'machineControllerManager.machine',
    'DrainTimeout HealthTimeout CreationTimeout PreserveTimeout',
    durations,
  ),
  ...forFields('machineControllerManager.', 'maxEvictRetries autoPreserveFailedMachineMax', counts),
  ...forFields(
    'clusterAutoscaler.scaleDown',
    'UtilizationThreshold GpuUtilizationThreshold',
    [-0.1, 0, 0.5, 1, 1.1],
  ),
  ...forFields(
    'clusterAutoscaler.',
    'scaleDownUnneededTime scaleDownUnreadyTime maxNodeProvisionTime',
    durations,
  ),
};

/** Groups of settings that depend on each other, and so are tried together. */
export const kubeletValues: readonly Values[] = [
  {
    cpuManagerPolicy: ['none', 'static', 'Static', ''],
    maxPods: [-1, 0, 110, 126, 127, 254, 255],
    containerLogMaxSize: quantities,
  },
  forFields(
    '',
    'podPidsLimit evictionMaxPodGracePeriod registryPullQPS registryBurst containerLogMaxFiles',
    counts,
  ),
  forFields(
    '',
    'evictionPressureTransitionPeriod imageMinimumGCAge imageMaximumGCAge streamingConnectionIdleTimeout',
    durations,
  ),
  forFields('evictionHard.', signals, thresholds),
  forFields('evictionSoft.', signals, thresholds),
  forFields('evictionSoftGracePeriod.', signals, durations),
  forFields('evictionMinimumReclaim.', signals, quantities),
  forFields('kubeReserved.', 'cpu memory ephemeralStorage pid', quantities),
  forFields('imageGC', 'LowThresholdPercent HighThresholdPercent', counts),
  { serializeImagePulls: flags, maxParallelImagePulls: counts },
  {
    failSwapOn: flags,
    'featureGates.NodeSwap': flags,
    memorySwap: [
      {},
      ...['NoSwap', 'LimitedSwap', 'UnlimitedSwap'].map((swapBehavior) => ({ swapBehavior })),
    ],
  },
  {
    imagePullCredentialsVerificationPolicy: [
      'NeverVerify',
      'NeverVerifyPreloadedImages',
      'AlwaysVerify',
      'Always',
    ],
    'featureGates.KubeletEnsureSecretPulledImages': flags,
  },
  {
    imagePullCredentialsVerificationPolicy: ['NeverVerifyAllowlistedImages'],
    preloadedImagesVerificationAllowlist: [[], ...images.map((image) => [image])],
  },
];

export const specValues: Values = {
  ...forFields('', 'secretBindingName credentialsBindingName', [
    undefined,
    '',
    'credentials',
    'other',
  ]),
  cloudProfileName: ['', 'metal', 'other'],
  addons: [{}, { kubernetesDashboard: { enabled: false } }],
  'dns.providers': [
    [
      {
        type: 'a',
        secretName: 'dns',
        credentialsRef: { apiVersion: 'v1', kind: 'Secret', name: 'dns' },
      },
    ],
  ],
  'provider.workersSettings.sysctls': sysctls,
  'kubernetes.kubeAPIServer.enableAnonymousAuthentication': flags,
  'kubernetes.kubeAPIServer.watchCacheSizes.default': [0, 100],
  'kubernetes.kubeAPIServer.encryptionConfig.resources': [
    [],
    ['configmaps'],
    ['configmaps', 'pods'],
    ['pods', 'configmaps'],
  ],
  'kubernetes.kubeScheduler.kubeMaxPDVols': ['10'],
  ...forFields('kubernetes.clusterAutoscaler.', 'ignoreTaints startupTaints statusTaints', [
    [],
    ['a'],
  ]),
  'maintenance.autoUpdate.machineImageVersion': flags,
  ...forFields(
    'maintenance.autoRotation.credentials.',
    'observability sshKeypair etcdEncryptionKey',
    [
      {},
      ...['0s', '-1h', '29m59s', '30m', '2160h', '2160h1s'].map((rotationPeriod) => ({
        rotationPeriod,
      })),
    ],
  ),
};

/**
 * The server always fills these in, so a Shoot and its update either both have them or both lack
 * them.
 */
export const defaultedValues: Values = {
  'kubernetes.kubeControllerManager.nodeCIDRMaskSize': [23, 24, 24, 25, 26],
  'kubernetes.kubeAPIServer.encryptionConfig.provider.type': ['aescbc', 'secretbox'],
};

const backup = {
  provider: 'local',
  credentialsRef: { apiVersion: 'v1', kind: 'Secret', name: 'backup', namespace: 'garden' },
};

export const controlPlanes = [
  {},
  {},
  { backup },
  { backup: { ...backup, region: 'a' } },
  { backup: { ...backup, provider: 'other', region: 'a' } },
];
