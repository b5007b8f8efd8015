// Formats the output of `impact`: what a change of a Shoot does to each of its pools.
import { groupBy } from '@gardener-inplace/api/internal';
import type { FieldError } from '@gardener-inplace/validation';
import type { ImpactNote, ImpactTiming, PoolFate, Trigger } from '@gardener-inplace/worker-pool';
import { type Block, section, table } from '../output/block.js';
import { lostFeatureBlocks, type PoolChange, type ShootChange } from './lost-features.js';

const fateDescriptions: Readonly<Record<PoolFate, string>> = {
  inPlaceAuto: 'The nodes are updated in place.',
  inPlaceManual: 'The nodes are updated in place when you select them.',
  rolled: 'The machines are replaced.',
  untouched: 'No update is rolled out.',
  added: 'The pool is created.',
  removed: 'The pool is deleted.',
  undecided: 'The effect is unknown.',
};

const triggerDescriptions: Readonly<Record<Trigger['item'], string>> = {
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

const hibernationDescriptions = {
  begins: 'The Shoot goes into hibernation. Its machines are deleted without a drain.',
  stays: 'The Shoot is hibernated, and has no nodes to update. It wakes up with new machines.',
  ends: 'The Shoot wakes up from hibernation with new machines, which need no update.',
};

type NoteLine = Pick<ImpactNote, 'path' | 'detail'>;

/** Formats a table of the pools, followed by one section for each kind of detail. */
export function impactBlocks(change: ShootChange, isWide: boolean): readonly Block[] {
  const { pools, errors, warnings = [], assumed } = change;
  const refusal = section('The change is not allowed:', errors.map(errorLine));
  // A misspelt field reads as absent, so the table would show effects that the author never meant.
  if (errors.some(({ rule }) => rule === 'STRUCTURE-01')) return refusal;

  const describe = isWide ? describeTriggerWithValues : describeTrigger;
  const reasonLines = groupLines(pools, (pool) => listReasons(pool, describe, change));
  return [
    poolTable(change),
    ...timingBlocks(change),
    ...section('What changes:', reasonLines),
    ...section('Warning:', noteLines(pools, listWarnings)),
    ...lostFeatureBlocks(pools),
    ...section(
      'Machines that no longer fit these settings are deleted, in in-place pools too:',
      pools.flatMap(shrinkLines),
    ),
    ...section(
      'The provider extension decides about these changes. It may replace the machines, or refuse them in an in-place pool:',
      pools.flatMap(providerLines),
    ),
    ...section('Other changes:', noteLines(pools, listOtherChanges)),
    ...section(
      'The check is incomplete:',
      [...warnings, ...(assumed === undefined ? [] : [assumed])].map((line) => `  ${line}`),
    ),
    ...refusal,
  ];
}

/** Returns the title of a comment. */
export function formatVerdict(verdict: {
  readonly allowed: boolean;
  readonly isPartial: boolean;
  readonly isAssumed: boolean;
}): string {
  if (!verdict.allowed) return 'This change fails the check';
  if (verdict.isPartial) return 'This change was checked only in part';
  return `This change is allowed${verdict.isAssumed ? ' if what runs is as assumed' : ''}`;
}

/** Formats an error for a section, after its place in a file if that is known. */
export function errorLine(error: FieldError & { readonly where?: string }): string {
  const { where = '', field, detail, rule } = error;
  return `  ${[where, field, detail].filter((part) => part !== '').join(': ')} (${rule})`;
}

/** Whether the change is allowed, and there is nothing to report about any pool. */
export const isUntouched = ({ allowed, pools, unresolved, hibernation }: ShootChange): boolean =>
  allowed && unresolved === undefined && hibernation !== 'ends' && pools.every(isPoolUntouched);

function timingBlocks({ hibernation, waitsForWindow }: ImpactTiming): readonly Block[] {
  if (hibernation !== undefined) return [[hibernationDescriptions[hibernation]]];
  if (!waitsForWindow) return [];
  return [
    [
      'The change waits for the next maintenance window, because the Shoot sets confineSpecUpdateRollout. An earlier reconciliation applies it too.',
    ],
  ];
}

function isPoolUntouched(pool: PoolChange): boolean {
  if (pool.fate !== 'untouched') return false;
  return listReasons(pool, describeTrigger).length === 0 && listOtherChanges(pool).length === 0;
}

/** A removed pool may have no machines, or unmanaged ones that stay. */
export const losesAllMachines = ({ fate, drains }: PoolChange): boolean =>
  fate === 'removed' && drains;

const describeFate = (pool: PoolChange): string =>
  losesAllMachines(pool) ? 'The pool and its machines are deleted.' : fateDescriptions[pool.fate];

function poolTable({ pools, errors, warnings, assumed }: ShootChange): Block {
  // An error that belongs to no pool blocks all of them.
  const poolErrors = pools.flatMap(({ blockedBy }) => blockedBy);
  const hasShootError = errors.length > poolErrors.length;
  const withoutError = warnings === undefined ? 'true' : 'unknown';

  const rows = pools.map((change) => {
    const { pool, fate, drains, blockedBy } = change;
    const isRefused = blockedBy.length > 0 || hasShootError;
    const isGuess = assumed !== undefined && (fate === 'untouched' || fate === 'undecided');
    const effect = isGuess
      ? ['Unknown, because what runs is not known.', 'unknown']
      : [describeFate(change), String(drains)];
    return [pool, ...effect, isRefused ? 'false' : withoutError];
  });
  return table(['NAME', 'EFFECT', 'DRAINS', 'ALLOWED'], rows);
}

/** Lists what changes in a pool, in a few words each. */
function listReasons(
  pool: PoolChange,
  describe: (trigger: Trigger) => string,
  { waitsForWindow }: ImpactTiming = {},
): readonly string[] {
  const { triggers, atOnce, error, providerDecides, shrinks, blockedBy, lostFeatures } = pool;
  if (error !== undefined) return [`${error.detail} (${error.code})`];

  const reasons = triggers.map(describe);
  const when = waitsForWindow ? 'in the maintenance window' : 'at once';
  for (const trigger of atOnce) reasons.push(`${describe(trigger)} ${when}`);
  if (hasNote(pool, 'neverFinishes')) reasons.push('the update never finishes');
  if (hasNote(pool, 'evictsPods')) reasons.push('a taint evicts pods');
  if (lostFeatures) reasons.push('declared features are lost');
  if (shrinks) reasons.push('machines may be deleted');
  if (providerDecides) reasons.push('the provider extension decides');
  if (blockedBy.some(isProviderError)) reasons.push('the provider extension refuses');
  if (hasNote(pool, 'unknown')) reasons.push('some effects are not known');
  return [...new Set(reasons)];
}

const isProviderError = ({ rule }: FieldError): boolean => rule.startsWith('V-PROV-');

const describeTrigger = ({ item }: Trigger): string => triggerDescriptions[item];

const describeTriggerWithValues = ({
  item,
  before = '<unset>',
  after = '<unset>',
}: Trigger): string => `${triggerDescriptions[item]} (${before} to ${after})`;

/** Lists the settings that delete machines, except those that have a note of their own. */
const shrinkLines = ({ pool, shrinks = [], notes = [] }: PoolChange): readonly string[] =>
  shrinks
    .filter((path) => !notes.some((note) => note.path === path))
    .map((path) => `  pool ${pool}: ${path}`);

const providerLines = ({ pool, providerDecides = [] }: PoolChange): readonly string[] =>
  providerDecides.map((path) => `  pool ${pool}: ${path}`);

export const hasNote = ({ notes = [] }: PoolChange, code: ImpactNote['code']): boolean =>
  notes.some((note) => note.code === code);

const isWarning = ({ code }: ImpactNote): boolean => code !== 'other' && code !== 'unknown';

const listWarnings = ({ notes = [] }: PoolChange): readonly NoteLine[] => notes.filter(isWarning);

const listOtherChanges = ({ atOnce, unreached, notes = [] }: PoolChange): readonly NoteLine[] => [
  ...atOnce.map(({ path }) => ({ path, detail: 'the kubelets restart without a drain' })),
  ...unreached.map(({ path }) => ({ path, detail: 'is applied to new machines only' })),
  ...notes.filter((note) => !isWarning(note)),
];

const noteLines = (
  pools: readonly PoolChange[],
  listNotes: (pool: PoolChange) => readonly NoteLine[],
): readonly string[] =>
  groupLines(pools, (pool) => listNotes(pool).map(({ path, detail }) => `${path}: ${detail}`));

/** Formats each distinct text once, after the names of the pools that share it. */
function groupLines(
  pools: readonly PoolChange[],
  listTexts: (pool: PoolChange) => readonly string[],
): readonly string[] {
  const entries = pools.flatMap((pool) =>
    listTexts(pool).map((text) => ({ name: pool.pool, text })),
  );
  return [...groupBy(entries, ({ text }) => text)].map(([text, group]) => {
    const noun = group.length === 1 ? 'pool' : 'pools';
    const names = group.map(({ name }) => name).join(', ');
    return `  ${noun} ${names}: ${text}`;
  });
}
