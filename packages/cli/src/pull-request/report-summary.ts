// Words what concerns a pull request as a whole: its headline, its order and its summary.
import type { PoolOutlook } from '@gardener-inplace/validation';
import type { ImpactNote } from '@gardener-inplace/worker-pool';
import { type Block, section } from '../output/block.js';
import { counted, grouped, listSome, truncateLines } from '../output/summarize.js';
import { isDrained, shootNameOf } from '../profile-impact/calendar.js';
import {
  errorLine,
  formatVerdict,
  hasNote,
  isUntouched,
  losesAllMachines,
} from '../shoots/impact-blocks.js';
import type { PoolChange, ShootChange } from '../shoots/lost-features.js';
import { hasPassed, type ProfileReport } from './profile-reports.js';
import { isAllowed, isRefusedAnyway, type Report } from './report.js';
import type { ShootReport } from './shoot-reports.js';

/** A headline never calls a change that deletes or drains a Shoot unasked just allowed. */
export function headline(report: Report): string {
  const { shoots, order } = report;
  const allowed = isAllowed(report);
  const pools = listMaintainedPools(report);
  const verdict = formatVerdict({
    allowed,
    isPartial:
      shoots.some(({ change }) => change.unresolved !== undefined) ||
      report.unchecked.some(({ code }) => code === 'oldProfile'),
    isAssumed:
      shoots.some(({ change, isTouched }) => isTouched && change.assumed !== undefined) ||
      pools.some(({ isAssumed }) => isAssumed),
  });

  const deleted = report.removed.filter(({ isOutside }) => !isOutside).length;
  const deletion = `deletes ${counted(deleted, 'Shoot')}`;
  const ifDeleting = allowed ? `Warning: this change ${deletion}` : `${verdict}, and ${deletion}`;
  const drained = new Set(pools.filter(isDrained).map(shootNameOf)).size;
  return [
    deleted > 0 ? ifDeleting : verdict,
    ...(allowed && order.length > 0 ? ['the order matters'] : []),
    ...(drained > 0 ? [`maintenance then drains nodes in ${counted(drained, 'Shoot')}`] : []),
  ].join('; ');
}

export function summaryLines(report: Report, maxNames: number): readonly string[] {
  const { shoots, removed, profiles } = report;
  const list = (label: string, items: readonly { readonly title: string }[]): readonly string[] => {
    const titles = items.map(({ title }) => title);
    return titles.length === 0 ? [] : [`${label}: ${listSome(titles, maxNames)}`];
  };
  const whose = (matches: (change: ShootChange) => boolean): readonly ShootReport[] =>
    listJudged(report).filter(({ change }) => matches(change));
  const withPool = (matches: (pool: PoolChange) => boolean): readonly ShootReport[] =>
    whose(({ pools }) => pools.some(matches));
  const withNote = (code: ImpactNote['code']): readonly ShootReport[] =>
    withPool((pool) => hasNote(pool, code));
  const inHibernation = (state: ShootChange['hibernation']): readonly ShootReport[] =>
    whose((change) => change.hibernation === state && !isUntouched(change));

  const refused = whose(({ allowed }) => !allowed);
  const incomplete = whose(({ unresolved }) => unresolved !== undefined);
  const shrinking = withPool((pool) => pool.shrinks !== undefined || losesAllMachines(pool));
  const losingFeatures = withPool(({ lostFeatures }) => lostFeatures !== undefined);
  const waiting = whose((change) => change.waitsForWindow === true && !isUntouched(change));
  const guessed = whose(({ assumed }) => assumed !== undefined);

  const pools = listMaintainedPools(report);
  const drainedLater = new Set(pools.filter(isDrained).map(shootNameOf));
  const drainedTitles = new Set([...whose(drainsNodes).map(({ title }) => title), ...drainedLater]);
  const drained = [...drainedTitles].map((title) => ({ title }));
  const all = new Set([
    ...shoots.filter(({ shoot }) => shoot !== '').map(({ title }) => title),
    ...pools.map(shootNameOf),
  ]);
  const certainty = guessed.length > 0 ? 'As far as is known, nodes' : 'Nodes';
  const drainCount = `${certainty} are drained in ${drained.length} of ${all.size} Shoots`;
  const unaffected = whose((change) => isUntouched(change) && change.assumed === undefined).filter(
    ({ title }) => !drainedLater.has(title),
  );
  const kept = profiles.filter(({ change }) => change !== 'removed');
  const failedProfiles = profiles.filter(
    ({ answer }) =>
      !answer.allowed ||
      answer.unanswered.length > 0 ||
      answer.pools.some(({ worse }) => worse.includes('stranded')),
  );
  // A changed profile may still force an update of these Shoots, which its own section says.
  const hasChangedProfile = kept.length > 0;

  return [
    ...list('Profiles that are refused, strand a pool or were not fully checked', failedProfiles),
    ...list('Profiles that make a maintenance fail', kept.filter(breaksMaintenance)),
    ...list('Profiles that pass the check', kept.filter(hasPassed)),
    ...list(
      hasChangedProfile ? 'No direct effect on the nodes of' : 'No effect on the nodes of',
      unaffected,
    ),
    ...list('The running version is not known in', guessed),
    ...list(
      'No longer in the files',
      removed.filter(({ isOutside }) => !isOutside),
    ),
    ...list('Not allowed or not checked', refused),
    ...list('Not checked against a CloudProfile', incomplete),
    ...list('Machines may be deleted in', shrinking),
    ...list('Declared features are lost in', losingFeatures),
    ...list('A taint evicts pods in', withNote('evictsPods')),
    ...list('An update never finishes in', withNote('neverFinishes')),
    ...list('Some effects are not known in', withNote('unknown')),
    ...list('Going into hibernation', inHibernation('begins')),
    ...list('Hibernated, so no node is updated', inHibernation('stays')),
    ...list('Waking up from hibernation', inHibernation('ends')),
    ...list('The change waits for the maintenance window in', waiting),
    ...(drained.length === 0 && all.size > 0 ? [`${drainCount}.`] : list(drainCount, drained)),
  ];
}

export function orderBlocks({ order, split }: Report, maxNames: number): readonly Block[] {
  const steps = order.map((step, index) => {
    const actions = grouped(step, ({ action }) => action).map((same) => {
      const objects = same.map(({ object }) => object);
      return `${same[0].action} ${listSome(objects, maxNames)}`;
    });
    return `  Step ${index + 1}: ${actions.join(', and ')}`;
  });
  const splits = split.map(({ profile, users }) => [
    `No order works: ${profile} takes away what is in use, and its users need its new form to move on. Split the change:`,
    `  Step 1: change ${profile}, but keep what is in use; a version may stay as deprecated`,
    `  Step 2: change ${listSome(users, maxNames)}`,
    '  Step 3: in a later pull request, take that away',
  ]);
  return [
    ...section('Gardener does not accept every order. Apply the change in this one:', steps),
    ...splits,
  ];
}

export const removalBlocks = (
  { removed, profiles }: Report,
  maxNames: number,
): readonly Block[] => [
  ...outsideBlocks(
    removed.filter(({ isOutside }) => isOutside).map(({ title }) => title),
    maxNames,
  ),
  ...section(
    'Warning: the change deletes these Shoots from the files. Deleting a Shoot destroys its cluster:',
    removed
      .filter(({ isOutside }) => !isOutside)
      .map(({ title, where }) => `  ${title} (${where})`),
  ),
  ...section(
    'Warning: the change deletes these profiles from the files:',
    profiles
      .filter(({ change }) => change === 'removed')
      .map(({ title, answer }) => `  ${title} (${answer.where})`),
  ),
];

const outsideBlocks = (titles: readonly string[], maxNames: number): readonly Block[] =>
  section(
    'The old files are an export, so it is not known whether the repository ever had these Shoots. Pass the base branch as --old, and the export as --shoots:',
    titles.length === 0 ? [] : [`  ${listSome(titles, maxNames)}`],
  );

export function staleBlocks({ shoots }: Report, maxNames: number): readonly Block[] {
  const lines = shoots
    .filter(isRefusedAnyway)
    .flatMap(({ change }) => change.errors.slice(0, 1).map(errorLine));
  return section(
    'Warning: the change leaves these manifests alone, but Gardener would refuse them:',
    truncateLines(lines, maxNames, '  '),
  );
}

/** A pool is in two answers if its NamespacedCloudProfile changes together with the parent. */
export function listMaintainedPools({ profiles }: Report): readonly PoolOutlook[] {
  const pools = profiles.flatMap(({ answer }) => answer.pools);
  return grouped(pools, (pool) => `${shootNameOf(pool)}/${pool.pool}`).map(([first]) => first);
}

export const listJudged = ({ shoots }: Report): readonly ShootReport[] =>
  shoots.filter((shoot) => !isRefusedAnyway(shoot));

export const drainsNodes = ({ pools }: ShootChange): boolean => pools.some(({ drains }) => drains);

const breaksMaintenance = ({ answer }: ProfileReport): boolean =>
  [...answer.pools, ...answer.controlPlanes].some(({ worse }) => worse.includes('fails'));
