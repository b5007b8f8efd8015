// What a reader of GEP-0031 tries first.
import type {
  CloudProfile,
  MachineDeployment,
  OperatingSystemConfig,
  Shoot,
} from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import {
  type FieldError,
  validateMachineDeployment,
  validateOperatingSystemConfig,
  validateShootCreate,
  validateShootUpdate,
} from '../src/index.js';

const now = '2026-03-01T00:00:00Z';
const versions = [
  { version: '3.0.0', inPlaceUpdateConfig: { supported: true, minVersionForUpdate: '2.0.0' } },
  { version: '4.0.0', inPlaceUpdateConfig: { supported: false } },
];
const cloudProfile = {
  spec: {
    kubernetes: { versions: [{ version: '1.35.4' }] },
    machineImages: [{ name: 'os', versions }],
  },
} as CloudProfile;

function shootAt(version: unknown, more: Partial<Shoot> = {}): Shoot {
  const machine = { type: 'metal', image: { name: 'os', version } };
  const workers = [
    {
      name: 'gpu',
      minimum: 1,
      maximum: 1,
      maxUnavailable: 1,
      updateStrategy: 'AutoInPlaceUpdate',
      machine,
    },
  ];
  const provider = { type: 'metal', workers };
  return {
    spec: { region: 'west', kubernetes: { version: '1.35.4' }, provider },
    ...more,
  } as Shoot;
}

const rulesOf = (errors: readonly FieldError[]): readonly string[] =>
  errors.map(({ rule }) => rule);

it.each([
  ['1.0.0', ['V-ADM-03']],
  ['2.0.0', []],
])(
  'validateShootUpdate looks up an update from %s in a CloudProfile that it is given',
  (from, rules) => {
    expect(
      rulesOf(validateShootUpdate(shootAt(from), shootAt('3.0.0'), { cloudProfile, now })),
    ).toEqual(rules);
    expect(rulesOf(validateShootUpdate(shootAt(from), shootAt('3.0.0'), { now }))).toEqual([
      'PROFILE-01',
    ]);
  },
);

it.each([
  ['4.0.0', ['V-ADM-02']],
  ['3.0.0', []],
])('validateShootCreate looks up %s in a CloudProfile that it is given', (version, rules) => {
  expect(
    rulesOf(
      validateShootCreate(shootAt(version), {
        cloudProfile,
        now,
        featureGates: { InPlaceNodeUpdates: true },
      }),
    ),
  ).toEqual(rules);
});

it.each([
  ['true', 'shipped', [true]],
  ['false', 'shipped', [false]],
  ['true', 'gep', []],
] as const)(
  "with the proposal's force annotation %s under %s, the lock names the vocabulary: %j",
  (force, vocabulary, named) => {
    const metadata = { annotations: { 'shoot.gardener.cloud/force-in-place-update': force } };
    const old = shootAt('2.0.0', { status: { pendingWorkersInPlaceUpdate: ['gpu'] } });
    const shoot = shootAt('3.0.0', { metadata });
    expect(
      validateShootUpdate(old, shoot, { vocabulary, cloudProfile, now }).map(({ detail }) =>
        detail.includes('vocabulary'),
      ),
    ).toEqual(named);
  },
);

it.each([
  ['manual', true],
  ['by hand', false],
])(
  'the error about the orchestration type %s names the vocabulary: %s',
  (orchestrationType, isNamed) => {
    const deployment = {
      spec: { strategy: { type: 'InPlaceUpdate', inPlaceUpdate: { orchestrationType } } },
    } as MachineDeployment;
    const error = validateMachineDeployment(deployment).find(({ rule }) => rule === 'V-MD-03');
    expect(error?.detail.includes('vocabulary')).toBe(isNamed);
  },
);

it.each([
  [{ osVersion: 1631, kubeletVersion: '1.30.4' }, ['spec.osVersion']],
  [
    { inPlaceUpdates: { operatingSystemVersion: '1631.0', kubelet: 1.3 } },
    ['spec.inPlaceUpdates.kubelet'],
  ],
  [{ osVersion: '1631.0', kubeletVersion: '1.30.4' }, []],
])('in %j, a version that YAML has read as a number is an error: %j', (spec, fields) => {
  const operatingSystemConfig = { spec } as unknown as OperatingSystemConfig;
  expect(
    validateOperatingSystemConfig({ operatingSystemConfig }).map(({ field }) => field),
  ).toEqual(fields);
});
