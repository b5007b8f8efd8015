import { memberAt } from '../../model/input.js';
import {
  existingPairs,
  type ExistingPair,
  type ShootState,
  type ShootUpdate,
} from '../../model/shoot-update.js';
import {
  allowsSystemComponents,
  isUnmanaged,
  poolsPath,
  runsControlPlane,
  zonesOf,
  type Pool,
  type ShootView,
} from '../../model/shoot.js';
import { fieldPath, forbidden, invalid, type Rule } from '../../rule.js';
import { collect, numberAt, type Findings } from '../field-checks.js';

const shootFindings = ({ object, spec, pools }: ShootView): Findings => {
  const namespace = memberAt(object, 'metadata', 'namespace') ?? 'garden';
  const seed = memberAt(spec, 'seedName');
  const nodes = pools.reduce((sum, { worker }) => sum + numberAt(worker, 'minimum'), 0);
  return [
    ...(namespace === 'garden'
      ? []
      : [
          invalid(fieldPath('metadata', 'namespace'), namespace, {
            problem: 'value',
            expected: 'garden',
          }),
        ]),
    ...(seed === undefined
      ? []
      : [invalid(fieldPath('spec', 'seedName'), seed, { problem: 'unsupported' })]),
    ...(memberAt(spec, 'hibernation') === undefined
      ? []
      : [forbidden(fieldPath('spec', 'hibernation'), undefined, { problem: 'unsupported' })]),
    ...(nodes < 2 ? [invalid(poolsPath, nodes, { problem: 'nodes', nodes })] : []),
  ];
};

const controlPlaneSizeFindings = ({ spec }: ShootView, pool: Pool): Findings => {
  const { worker, path } = pool;
  const availability = memberAt(spec, 'controlPlane', 'highAvailability');
  const expect = (field: string, expected: number, value = memberAt(worker, field)): Findings =>
    value === expected || value === `${expected}`
      ? []
      : [invalid(path.child(field), value, { problem: 'value', expected })];
  const minimum = memberAt(worker, 'minimum');
  const maximum = memberAt(worker, 'maximum');
  const expectedMaximum = availability === undefined ? 1 : 3;
  const lacksZones =
    memberAt(availability, 'failureTolerance', 'type') === 'zone' && zonesOf(pool).length !== 3;
  return [
    ...((minimum ?? 1) === 1 && (maximum ?? 1) === 1
      ? []
      : [invalid(path.child('minimum'), minimum, { problem: 'single' })]),
    ...(maximum === undefined ? [] : expect('maximum', expectedMaximum)),
    ...(availability === undefined
      ? []
      : [...expect('maxSurge', 1), ...expect('maxUnavailable', 1)]),
    ...(lacksZones ? [invalid(path.child('zones'), undefined, { problem: 'three-zones' })] : []),
  ];
};

const placementFindings = (pool: Pool, first: Pool, zones: ReadonlySet<string>): Findings => {
  const path = pool.path.child('systemComponents');
  if (!runsControlPlane(pool)) {
    const zone = allowsSystemComponents(pool)
      ? zonesOf(pool).find((each) => !zones.has(each))
      : undefined;
    return zone === undefined ? [] : [invalid(path, undefined, { problem: 'zone', zone })];
  }
  return [
    ...(pool === first
      ? []
      : [
          invalid(pool.path.child('controlPlane'), undefined, {
            problem: 'second',
            pool: first.name,
          }),
        ]),
    ...(allowsSystemComponents(pool)
      ? []
      : [forbidden(path.child('allow'), false, { problem: 'value', expected: true })]),
  ];
};

/**
 * Gardener supports only this layout for a Shoot that runs its own control plane, in a pool with a
 * `controlPlane` section.
 */
export const selfHostedLayout: Rule<ShootState> = {
  id: 'V-SHOOT-55',
  sentence:
    'A self-hosted Shoot lives in the namespace garden and has one control plane node and at least one more node.',
  condition:
    'Invalid for another namespace, a seed, a second control plane pool, other sizes, and system components outside the zones of the control plane; Forbidden for hibernation and for a control plane pool without system components.',
  source: 'ValidateWorkers, validateSelfHostedShootControlPlane',
  messages: {
    'V-SHOOT-55/value': 'must be {expected} in this self-hosted Shoot',
    'V-SHOOT-55/unsupported': 'is not supported in a self-hosted Shoot: remove it',
    'V-SHOOT-55/nodes':
      'the minimums add up to {nodes}, but a self-hosted Shoot needs 2 nodes: add a pool with minimum: 1',
    'V-SHOOT-55/single': 'the control plane runs on one node: set minimum and maximum to 1',
    'V-SHOOT-55/three-zones': 'must list three zones to tolerate the failure of one',
    'V-SHOOT-55/zone':
      'the control plane is not in zone {zone}: remove that zone, or set systemComponents.allow: false',
    'V-SHOOT-55/second':
      'pool {pool} already runs the control plane: remove one controlPlane section',
  },
  check: ({ shoot }) => {
    const first = shoot.pools.find(runsControlPlane);
    if (!first) return [];
    const zones = new Set(shoot.pools.filter(runsControlPlane).flatMap(zonesOf));
    return [
      ...shootFindings(shoot),
      ...controlPlaneSizeFindings(shoot, first),
      ...collect(shoot.pools, (pool) => placementFindings(pool, first, zones)),
    ];
  },
};

/** Gardener cannot replace machines that it did not create. */
export const unmanagedStrategy: Rule<ShootState> = {
  id: 'V-SHOOT-56',
  sentence: 'Self-hosted Shoots without managed infrastructure use AutoInPlaceUpdate.',
  condition:
    'Invalid for any other strategy when the Shoot has neither credentialsBindingName nor secretBindingName.',
  source: 'ValidateWorkers',
  messages: {
    'V-SHOOT-56': 'the machines of this self-hosted Shoot are not managed: use AutoInPlaceUpdate',
  },
  check: ({ shoot }) =>
    (isUnmanaged(shoot) ? shoot.pools : [])
      .filter(({ strategy }) => strategy !== undefined && strategy !== 'AutoInPlaceUpdate')
      .map(({ path, strategy, name }) =>
        invalid(path.child('updateStrategy'), strategy, { pool: name }),
      ),
};

const backupFindings = ({ pool, before }: ExistingPair): Findings => {
  const [from, to] = [before, pool].map(({ worker }) => memberAt(worker, 'controlPlane', 'backup'));
  if (from === undefined || !runsControlPlane(pool)) return [];
  const path = pool.path.child('controlPlane', 'backup');
  if (to === undefined) return [invalid(path, undefined, { problem: 'backup' })];
  return ['provider', 'region']
    .filter((field) => memberAt(from, field) !== memberAt(to, field))
    .map((field) => invalid(path.child(field), memberAt(to, field), { problem: 'backup' }));
};

/** etcd and its backups do not move. */
export const controlPlaneStays: Rule<ShootUpdate> = {
  id: 'V-SHOOT-57',
  sentence: 'The control plane and its backup stay where they are.',
  condition:
    'Forbidden when the control plane pool appears, disappears or changes its name; Invalid when its backup is removed or changes provider or region.',
  source: 'ValidateProviderUpdate',
  messages: {
    'V-SHOOT-57/hosted':
      'a hosted Shoot cannot become self-hosted: remove the controlPlane section',
    'V-SHOOT-57/moved': 'pool {pool} runs the control plane: keep it and its controlPlane section',
    'V-SHOOT-57/backup': 'the backup cannot be moved or removed: restore the previous value',
  },
  check: (update) => {
    const from = update.old.pools.find(runsControlPlane);
    const to = update.shoot.pools.find(runsControlPlane);
    if (!from) return to ? [forbidden(poolsPath, undefined, { problem: 'hosted' })] : [];
    return [
      ...(from.name === to?.name
        ? []
        : [forbidden(poolsPath, undefined, { problem: 'moved', pool: from.name })]),
      ...collect(existingPairs(update), backupFindings),
    ];
  },
};
