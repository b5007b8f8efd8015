// Rules that the admission webhooks of Gardener's provider extensions apply to a Shoot update. They
// follow pkg/apis/PROVIDER/validation of provider-aws 1.76, provider-azure 1.66, provider-gcp 1.58
// and provider-openstack 1.59.

import { memberAt, textOf } from '../../model/input.js';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import { existingPairs, type ExistingPair, type ShootUpdate } from '../../model/shoot-update.js';
import { zonesOf } from '../../model/shoot.js';
import { fieldPath, invalid, type Block, type Rule } from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';

const knownProviders: readonly unknown[] = ['aws', 'azure', 'gcp', 'openstack'];

const providerOf = ({ shoot }: ShootUpdate): string | undefined =>
  textOf(memberAt(shoot.spec, 'provider', 'type'));

/**
 * Lists the existing pools with their old state. Lists none if the provider is not one of the four
 * whose rules are known.
 */
const poolsOnKnownProvider = (update: ShootUpdate): readonly ExistingPair[] =>
  knownProviders.includes(providerOf(update)) ? existingPairs(update) : [];

/**
 * Checks that a field of each in-place pool is unchanged. Unlike Gardener, the extensions also
 * compare a pool that switches between automatic and manual.
 */
function checkFieldUnchanged(update: ShootUpdate, field: string): Findings {
  return collect(poolsOnKnownProvider(update), ({ pool, before }) => {
    if (!pool.isInPlace) return [];
    const newValue = memberAt(pool.worker, field);
    const oldValue = memberAt(before.worker, field);
    // `semanticallyEqual` needs the name of a field to know how to compare its values.
    if (semanticallyEqual({ [field]: newValue }, { [field]: oldValue })) return [];

    const params = { pool: pool.name, provider: providerOf(update) };
    return [invalid(pool.path.child(field), newValue ?? null, params)];
  });
}

/**
 * The provider's settings are used when a machine is created, and nothing applies them to one that
 * exists.
 */
const frozenProviderConfig: Rule<ShootUpdate> = {
  id: 'V-PROV-01',
  sentence: 'The providerConfig of a pool that is updated in place does not change.',
  condition:
    'Invalid when providerConfig differs on AWS, Azure, GCP or OpenStack; adding or removing it counts.',
  exceptions:
    'The extensions compare its bytes. This rule compares its data, so the order of keys does not count.',
  source: 'ValidateWorkersUpdate of the provider extensions',
  messages: {
    'V-PROV-01':
      'cannot change: the {provider} extension cannot apply it to existing machines; create another pool instead',
  },
  check: (update) => checkFieldUnchanged(update, 'providerConfig'),
};

/** Data volumes are created with their machine, and the machine stays. */
const frozenDataVolumes: Rule<ShootUpdate> = {
  id: 'V-PROV-02',
  sentence: 'The data volumes of a pool that is updated in place do not change.',
  condition: 'Invalid when dataVolumes differ on AWS, Azure, GCP or OpenStack; their order counts.',
  source: 'ValidateWorkersUpdate of the provider extensions',
  messages: {
    'V-PROV-02':
      'cannot change: the {provider} extension keeps the disks of existing machines; create another pool instead',
  },
  check: (update) => checkFieldUnchanged(update, 'dataVolumes'),
};

/**
 * A MachineDeployment is named after the position of its zone, so another order would move
 * machines.
 */
const zonesOnlyAppended: Rule<ShootUpdate> = {
  id: 'V-PROV-03',
  sentence: 'A pool keeps its zones and their order.',
  condition:
    'Invalid when the old zones are not the first of the new ones on AWS, Azure, GCP or OpenStack, under any update strategy.',
  source: 'ValidateWorkersUpdate of the provider extensions',
  messages: {
    'V-PROV-03':
      'must begin with {from}: the {provider} extension only lets you add zones at the end',
  },
  check: (update) =>
    collect(poolsOnKnownProvider(update), ({ pool, before }) => {
      const oldZones = zonesOf(before);
      const newZones = zonesOf(pool);
      if (oldZones.every((zone, index) => zone === newZones[index])) return [];
      const params = { pool: pool.name, provider: providerOf(update), from: oldZones };
      return [invalid(pool.path.child('zones'), newZones, params)];
    }),
};

/** An Azure machine gets its identity and its subnet when it is created. */
const frozenAzureInfrastructure: Rule<ShootUpdate> = {
  id: 'V-PROV-04',
  sentence:
    'On Azure, the identity and the network zones do not change while a pool is updated in place.',
  condition:
    'Invalid when identity or networks.zones of infrastructureConfig differ, and the old Shoot has an in-place pool.',
  exceptions:
    'The extension compares decoded values, so it also accepts a default that is spelled out, such as enabled: false.',
  source: 'ValidateInfrastructureConfigUpdate of provider-azure',
  messages: {
    'V-PROV-04':
      'cannot change, because pool {pool} is updated in place and keeps its machines; remove that pool first',
  },
  check: (update) => {
    if (providerOf(update) !== 'azure') return [];
    const inPlacePool = update.old.pools.find(({ isInPlace }) => isInPlace);
    if (!inPlacePool) return [];

    const frozenFields = [
      ['provider', 'infrastructureConfig', 'identity'],
      ['provider', 'infrastructureConfig', 'networks', 'zones'],
    ];
    return collect(frozenFields, (field) => {
      const newValue = memberAt(update.shoot.spec, ...field);
      if (semanticallyEqual(memberAt(update.old.spec, ...field), newValue)) return [];
      return [invalid(fieldPath('spec', ...field), newValue ?? null, { pool: inPlacePool.name })];
    });
  },
};

/** What the admission webhooks of the provider extensions add to Gardener's own validation. */
export const providerRules: Block<ShootUpdate> = [
  frozenProviderConfig,
  frozenDataVolumes,
  zonesOnlyAppended,
  frozenAzureInfrastructure,
];
