import { memberAt, textOf } from '../../model/input.js';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import { existingPairs, type ExistingPair, type ShootUpdate } from '../../model/shoot-update.js';
import { zonesOf } from '../../model/shoot.js';
import { fieldPath, invalid, type Block, type Finding, type Rule } from '../../rule.js';

// The rules follow pkg/apis/PROVIDER/validation of provider-aws 1.76, provider-azure 1.66,
// provider-gcp 1.58 and provider-openstack 1.59.
const providers: readonly unknown[] = ['aws', 'azure', 'gcp', 'openstack'];

const providerOf = ({ shoot }: ShootUpdate): string | undefined =>
  textOf(memberAt(shoot.spec, 'provider', 'type'));

const checkedPairs = (update: ShootUpdate): readonly ExistingPair[] =>
  providers.includes(providerOf(update)) ? existingPairs(update) : [];

/**
 * Unlike Gardener, the extensions also compare a pool that switches between automatic and manual.
 */
const findFieldChanges = (update: ShootUpdate, field: string): readonly Finding[] =>
  checkedPairs(update)
    .filter(({ pool }) => pool.isInPlace)
    .filter(
      ({ pool, before }) =>
        !semanticallyEqual(
          { [field]: memberAt(pool.worker, field) },
          { [field]: memberAt(before.worker, field) },
        ),
    )
    .map(({ pool }) =>
      invalid(pool.path.child(field), memberAt(pool.worker, field) ?? null, {
        pool: pool.name,
        provider: providerOf(update),
      }),
    );

/**
 * The provider's settings are used when a machine is created, and nothing applies them to one that
 * exists.
 */
export const frozenProviderConfig: Rule<ShootUpdate> = {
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
  check: (update) => findFieldChanges(update, 'providerConfig'),
};

/** Data volumes are created with their machine, and the machine stays. */
export const frozenDataVolumes: Rule<ShootUpdate> = {
  id: 'V-PROV-02',
  sentence: 'The data volumes of a pool that is updated in place do not change.',
  condition: 'Invalid when dataVolumes differ on AWS, Azure, GCP or OpenStack; their order counts.',
  source: 'ValidateWorkersUpdate of the provider extensions',
  messages: {
    'V-PROV-02':
      'cannot change: the {provider} extension keeps the disks of existing machines; create another pool instead',
  },
  check: (update) => findFieldChanges(update, 'dataVolumes'),
};

/**
 * A MachineDeployment is named after the position of its zone, so another order would move
 * machines.
 */
export const zonesOnlyAppended: Rule<ShootUpdate> = {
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
    checkedPairs(update).flatMap(({ pool, before }) => {
      const from = zonesOf(before);
      const to = zonesOf(pool);
      const params = { pool: pool.name, provider: providerOf(update), from };
      return from.every((zone, index) => zone === to[index])
        ? []
        : [invalid(pool.path.child('zones'), to, params)];
    }),
};

/** An Azure machine gets its identity and its subnet when it is created. */
export const frozenAzureInfrastructure: Rule<ShootUpdate> = {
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
    const pool =
      providerOf(update) === 'azure'
        ? update.old.pools.find(({ isInPlace }) => isInPlace)
        : undefined;
    if (pool === undefined) return [];
    return [['identity'], ['networks', 'zones']].flatMap((names) => {
      const field = ['provider', 'infrastructureConfig', ...names];
      const from = memberAt(update.old.spec, ...field);
      const to = memberAt(update.shoot.spec, ...field);
      return semanticallyEqual(from, to)
        ? []
        : [invalid(fieldPath('spec', ...field), to ?? null, { pool: pool.name })];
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
