// What a change of a Shoot does to its pools, in words.
import { groupBy } from '@gardener-inplace/api/helpers';
import type { ImpactNote, PoolFate, Trigger } from '@gardener-inplace/worker-pool';
import { type Block, section, table } from '../output/block.js';
import { lostFeatureBlocks, type PoolChange, type ShootChange } from './lost-features.js';

const fates: Readonly<Record<PoolFate, string>> = {
  inPlaceAuto: 'The nodes are updated in place.',
  inPlaceManual: 'The nodes are updated in place when you select them.',
  rolled: 'The machines are replaced.',
  untouched: 'No update is rolled out.',
  added: 'The pool is created.',
  removed: 'The pool and its machines are deleted.',
  undecided: 'The effect is unknown.',
};

const changes: Readonly<Record<Trigger['item'], string>> = {
  kubernetesMinor: 'the Kubernetes minor version changes',
  kubernetesPatch: 'the Kubernetes patch version changes',
  machineType: 'the machine type changes',
  machineImage: 'the machine image changes',
  machineImageVersion: 'the machine image version changes',
  volumeSize: 'the volume size changes',
  volumeType: 'the volume type changes',
  cri: 'the container runtime changes',
  certificateAuthorities: 'the certificate authorities are rotated',
  serviceAccountKey: 'the service account key is rotated',
  nodeLocalDNS: 'the setting nodeLocalDNS changes',
  kubeReserved: "the kubelet's kubeReserved changes",
  evictionHard: "the kubelet's evictionHard changes",
  cpuManagerPolicy: "the kubelet's cpuManagerPolicy changes",
  kubeletSetting: 'a kubelet setting changes',
  updateStrategy: 'the update strategy changes',
  providerData: "the provider's settings change",
  rollout: 'a rollout is requested',
};

export const isUntouched = ({ allowed, pools }: ShootChange): boolean =>
  allowed &&
  pools.every(
    (pool) =>
      pool.fate === 'untouched' &&
      listReasons(pool, brief).length + listOtherChanges(pool).length === 0,
  );

export function impactBlocks({ pools, errors }: ShootChange, isWide: boolean): readonly Block[] {
  const concernsAll = errors.length > pools.flatMap(({ blockedBy }) => blockedBy).length;
  const rows = pools.map((pool) => [
    pool.pool,
    fates[pool.fate],
    String(pool.drains),
    String(pool.blockedBy.length === 0 && !concernsAll),
  ]);
  const impact = table(['NAME', 'EFFECT', 'DRAINS', 'ALLOWED'], rows);
  const changed = sharedLines(pools, (pool) => listReasons(pool, isWide ? detailed : brief));
  const open = pools.flatMap(({ pool, providerDecides = [] }) =>
    providerDecides.map((path) => `  pool ${pool}: ${path}`),
  );
  const reasons = errors.map(({ field, detail, rule }) => `  ${field}: ${detail} (${rule})`);
  const shrinking = pools.flatMap(({ pool, shrinks = [], notes = [] }) =>
    shrinks
      .filter((path) => !notes.some((note) => note.path === path))
      .map((path) => `  pool ${pool}: ${path}`),
  );
  // A misspelt field reads as absent, so the table would show effects that the author never meant.
  if (errors.some(({ rule }) => rule === 'STRUCTURE-01')) {
    return section('The change is not allowed:', reasons);
  }
  return [
    impact,
    ...section('What changes:', changed),
    ...section('Warning:', noteLines(pools, warningsOf)),
    ...lostFeatureBlocks(pools),
    ...section(
      'Machines that no longer fit these settings are deleted, in in-place pools too:',
      shrinking,
    ),
    ...section(
      'The provider extension decides about these changes. It may replace the machines, or refuse them in an in-place pool:',
      open,
    ),
    ...section('Other changes:', noteLines(pools, listOtherChanges)),
    ...section('The change is not allowed:', reasons),
  ];
}

type NoteLine = Pick<ImpactNote, 'path' | 'detail'>;

export const hasNote = ({ notes = [] }: PoolChange, code: ImpactNote['code']): boolean =>
  notes.some((note) => note.code === code);

const isWarning = ({ code }: ImpactNote): boolean => code !== 'other' && code !== 'unknown';

const warningsOf = ({ notes = [] }: PoolChange): readonly NoteLine[] => notes.filter(isWarning);

const listOtherChanges = ({ atOnce, unreached, notes = [] }: PoolChange): readonly NoteLine[] => [
  ...atOnce.map(({ path }) => ({ path, detail: 'the kubelets restart without a drain' })),
  ...unreached.map(({ path }) => ({ path, detail: 'is applied to new machines only' })),
  ...notes.filter((note) => !isWarning(note)),
];

const noteLines = (
  pools: readonly PoolChange[],
  notesOf: (pool: PoolChange) => readonly NoteLine[],
): readonly string[] =>
  sharedLines(pools, (pool) => notesOf(pool).map(({ path, detail }) => `${path}: ${detail}`));

/** What several pools share is printed once. */
function sharedLines(
  pools: readonly PoolChange[],
  linesOf: (pool: PoolChange) => readonly string[],
): readonly string[] {
  const all = pools.flatMap((pool) => linesOf(pool).map((text) => ({ name: pool.pool, text })));
  return [...groupBy(all, ({ text }) => text)].map(
    ([text, shared]) =>
      `  ${shared.length === 1 ? 'pool' : 'pools'} ${shared.map(({ name }) => name).join(', ')}: ${text}`,
  );
}

function listReasons(pool: PoolChange, show: (trigger: Trigger) => string): readonly string[] {
  const { triggers, atOnce, error, providerDecides, shrinks, blockedBy, lostFeatures } = pool;
  if (error !== undefined) return [`${error.detail} (${error.code})`];
  const reasons = [
    ...triggers.map(show),
    ...atOnce.map((trigger) => `${show(trigger)} at once`),
    hasNote(pool, 'neverFinishes') && 'the update never finishes',
    hasNote(pool, 'evictsPods') && 'a taint evicts pods',
    lostFeatures && 'declared features are lost',
    shrinks && 'machines may be deleted',
    providerDecides && 'the provider extension decides',
    blockedBy.some(({ rule }) => rule.startsWith('V-PROV-')) && 'the provider extension refuses',
    hasNote(pool, 'unknown') && 'some effects are not known',
  ].filter((reason) => typeof reason === 'string');
  return [...new Set(reasons)];
}

const brief = ({ item }: Trigger): string => changes[item];

const detailed = ({ item, before = '<unset>', after = '<unset>' }: Trigger): string =>
  `${changes[item]} (${before} to ${after})`;
