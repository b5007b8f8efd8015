import { describe, expect, it } from '@jest/globals';
import { checkStructure, type StructureKind } from '../../src/index.js';
import { checkShootStructure } from '../../src/rules/structure.js';

const shoot = (spec: object, rest: object = {}) => ({ spec: { provider: {}, ...spec }, ...rest });
const pool = (fields: object) =>
  shoot({ provider: { workers: [{ name: 'a', machine: { type: 'm' }, ...fields }] } });
const image = (fields: object) => ({
  spec: { machineImages: [{ name: 'os', versions: [{ version: '1.0.0', ...fields }] }] },
});
const created = (creationTimestamp: unknown) => shoot({}, { metadata: { creationTimestamp } });
const details = (kind: StructureKind, object: unknown) =>
  checkStructure(kind, object).map(({ detail }) => detail);

describe('what Gardener accepts or prints passes', () => {
  it.each<[string, StructureKind, object]>([
    ['no Kubernetes version and no image', 'Shoot', pool({})],
    [
      'hashes of pools',
      'Shoot',
      shoot({}, { status: { inPlaceUpdates: { workerPoolToHashMap: { a: '1f' } } } }),
    ],
    [
      'the pool of a self-hosted control plane',
      'Shoot',
      pool({ controlPlane: { exposure: { dns: {} } } }),
    ],
    ['anything in a provider section', 'Shoot', pool({ providerConfig: { any: [{ thing: 1 }] } })],
    ['a label without a value', 'Shoot', pool({ labels: { gpu: null } })],
    [
      'managed fields',
      'Shoot',
      shoot(
        {},
        { metadata: { managedFields: [{ manager: 'kubectl', fieldsV1: { 'f:spec': {} } }] } },
      ),
    ],
    [
      'a field of an older release',
      'Shoot',
      shoot({ kubernetes: { kubeAPIServer: { oidcConfig: { clientID: 'a' } } } }),
    ],
    ['a Date', 'Shoot', created(new Date(0))],
    ['an undefined member', 'Shoot', pool({ note: undefined })],
    ['zone pinning', 'CloudProfile', { spec: { controlPlane: { allowZonePinning: true } } }],
    [
      'a status',
      'CloudProfile',
      { status: { kubernetes: { versions: [{ version: '1.30.0', classification: 'expired' }] } } },
    ],
    [
      'capabilities, also empty ones',
      'CloudProfile',
      image({ capabilityFlavors: [{ architecture: ['amd64'] }, null] }),
    ],
    [
      'the spelling of GEP-0031',
      'CloudProfile',
      image({ inPlaceUpdateConfig: { supported: true } }),
    ],
    [
      'an override without versions',
      'NamespacedCloudProfile',
      { spec: { machineImages: [{ name: 'os', versions: null }] } },
    ],
    ['quantities as numbers', 'Node', { status: { capacity: { cpu: 4 } } }],
  ])('%s', (_, kind, object) => {
    expect(details(kind, object)).toEqual([]);
  });
});

describe('an unknown field is refused, with the name that was probably meant', () => {
  it.each<[string, string | undefined, StructureKind, object]>([
    [
      'spec.maintenance.autoupdate',
      'autoUpdate',
      'Shoot',
      shoot({ maintenance: { autoupdate: {} } }),
    ],
    [
      'spec.credentialBindingName',
      'credentialsBindingName',
      'Shoot',
      shoot({ credentialBindingName: 'a' }),
    ],
    [
      'spec.networking[ip-families]',
      'ipFamilies',
      'Shoot',
      shoot({ networking: { 'ip-families': [] } }),
    ],
    ['metadata.lables', 'labels', 'Shoot', shoot({}, { metadata: { lables: {} } })],
    ['spec.workers', undefined, 'Shoot', shoot({ workers: [] })],
    ['spec.constructor', undefined, 'Shoot', shoot({ constructor: 1 })],
    [
      'spec.regions[0].zone',
      'zones',
      'CloudProfile',
      { spec: { regions: [{ name: 'north', zone: [] }] } },
    ],
    ['spec.regions', undefined, 'NamespacedCloudProfile', { spec: { regions: [] } }],
  ])('%s', (field, suggestion, kind, object) => {
    expect(
      checkStructure(kind, object).map((error) => [error.field, error.params['suggestion']]),
    ).toEqual([[field, suggestion]]);
  });
});

describe('a wrong value is refused, with the way out', () => {
  const time = 'must be a time such as 2026-01-02T03:04:05Z';
  it.each([
    ['gpu: yes', pool({ labels: { gpu: true } }), 'must be a string: put it in quotes'],
    [
      'version: 1.30',
      shoot({ kubernetes: { version: 1.3 } }),
      'must be a string: put it in quotes',
    ],
    [
      'enabled: "true"',
      shoot({ hibernation: { enabled: 'true' } }),
      'must be true or false: remove the quotes',
    ],
    ['zones: a', pool({ zones: 'a' }), 'must be a list: start each item with "- "'],
    ['an empty list item', pool({ zones: [null] }), 'must be a string'],
    [
      'eventTTL: 60',
      shoot({ kubernetes: { kubeAPIServer: { eventTTL: 60 } } }),
      'must be a duration such as 1h20m',
    ],
    [
      'memory: 1GB',
      shoot({ kubernetes: { kubelet: { kubeReserved: { memory: '1GB' } } } }),
      'must be a quantity such as 500m or 2Gi',
    ],
    ['more than 32 bits', pool({ maximum: 2 ** 31 }), 'must be at most 2147483647'],
    ['February 30', created('2026-02-30T00:00:00Z'), time],
    ['a day without a time', created('2026-02-03'), time],
    ['an invalid Date', created(new Date(Number.NaN)), time],
    ['a Date for a section', pool({ volume: new Date(0) }), 'must be an object'],
  ])('%s', (_, object, detail) => {
    expect(details('Shoot', object)).toEqual([detail]);
  });
});

describe('a Shoot of a newer Gardener', () => {
  it.each([
    ['a new field', pool({ firmware: {} })],
    ['a new strategy', pool({ updateStrategy: 'CanaryInPlaceUpdate' })],
    [
      'a new phase',
      shoot(
        {},
        { status: { credentials: { rotation: { serviceAccountKey: { phase: 'Paused' } } } } },
      ),
    ],
    [
      'a new kind of rotation',
      shoot({}, { status: { credentials: { rotation: { keys: [{ phase: 1 }] } } } }),
    ],
    [
      'a new status of a condition',
      shoot({}, { status: { conditions: [{ type: 'Ready', status: 'Degraded' }] } }),
    ],
    ['a field that became optional', pool({ machine: {} })],
  ])('with %s passes only where unknown fields are ignored', (_, object) => {
    expect(checkShootStructure(object, { unknownFields: 'ignore' })).toEqual([]);
    expect(checkShootStructure(object)).toHaveLength(1);
  });

  it('is still a Shoot with a spec', () => {
    expect(
      checkShootStructure({ kind: 'Seed' }, { unknownFields: 'ignore' }).map(({ field }) => field),
    ).toEqual(['kind', 'spec']);
  });
});

describe('the work is bounded', () => {
  it('to 1000 errors', () => {
    expect(
      checkShootStructure(pool({ zones: Array.from({ length: 200_000 }, () => 1) })),
    ).toHaveLength(1000);
  });

  it('where a cycle stands for a trillion values', () => {
    const entry = { name: 'a', version: '1' };
    const list = Array.from({ length: 1000 }, () => entry);
    Object.assign(entry, { versions: list, cri: list, containerRuntimes: list });
    expect(
      checkStructure(
        'CloudProfile',
        { spec: { machineImages: list } },
        { unknownFields: 'ignore' },
      ),
    ).toMatchObject([{ field: 'CloudProfile', params: { problem: 'size' } }]);
  });
});

it('inherited members are not part of an object', () => {
  expect(checkShootStructure(shoot({ networking: Object.create({ type: 1, extra: 1 }) }))).toEqual(
    [],
  );
  expect(checkShootStructure(Object.create(shoot({})))).toMatchObject([{ field: 'spec' }]);
});
