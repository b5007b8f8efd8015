// Formats the answer for a pull request. A terminal shows the end of an output, so there the
// summary comes last. In a comment it comes first.
import type { ImpactNote } from '@gardener-inplace/worker-pool';
import { type Block, section } from '../output/block.js';
import type { Comment, CommentSection } from '../output/markdown.js';
import { counted, listSome } from '../output/summarize.js';
import { profileBlocks } from '../profile-impact/blocks.js';
import {
  errorLine,
  formatVerdict,
  hasNote,
  impactBlocks,
  isUntouched,
} from '../shoots/impact-blocks.js';
import type { PoolChange, ShootChange } from '../shoots/lost-features.js';
import type { Messages } from './messages.js';
import { hasPassed, type ProfileReport } from './profile-reports.js';
import { isAllowed, type Report } from './report.js';
import type { ShootReport } from './shoot-reports.js';

const maxNamesInText = 50;
const maxNamesInComment = 10;

export function reportBlocks(report: Report, isWide: boolean): readonly Block[] {
  const sections = [
    ...listAffected(report).map((shoot) => shootSection(shoot, isWide)),
    ...report.profiles.flatMap((profile) => profileSection(profile, isWide)),
  ];
  return [
    ...sections.flatMap(({ heading, blocks }) => [[`${heading}:`], ...blocks]),
    ...removalBlocks(report),
    summaryLines(report, isWide ? Infinity : maxNamesInText),
  ];
}

export function reportComment(report: Report): Comment {
  const sectionsOf = (shoots: readonly ShootReport[]): readonly CommentSection[] =>
    shoots.map((shoot) => {
      const { heading, blocks } = shootSection(shoot, false);
      return { heading, blocks: [...blocks, ...messageBlocks(shoot)] };
    });

  const affected = listAffected(report);
  const allowed = affected.filter(({ change }) => change.allowed);
  return {
    title: headline(report),
    summary: [
      ...removalBlocks(report),
      summaryLines(report, maxNamesInComment),
      ...messageBlocks(report),
    ],
    sections: [
      ...report.profiles.flatMap((profile) => profileSection(profile, false)),
      ...sectionsOf(affected.filter(({ change }) => !change.allowed)),
      ...sectionsOf(allowed.filter(({ change }) => drainsNodes(change))),
      ...sectionsOf(allowed.filter(({ change }) => !drainsNodes(change))),
    ],
  };
}

/** A headline never calls a change that deletes a Shoot just allowed. */
function headline(report: Report): string {
  const { removed, shoots } = report;
  const allowed = isAllowed(report);
  const verdict = formatVerdict({
    allowed,
    unresolved: shoots.flatMap(({ change }) => change.unresolved ?? []),
  });
  if (removed.length === 0) return verdict;

  const deletion = `deletes ${counted(removed.length, 'Shoot')}`;
  return allowed ? `Warning: this change ${deletion}` : `${verdict}, and ${deletion}`;
}

const listAffected = ({ shoots }: Report): readonly ShootReport[] =>
  shoots.filter(({ change }) => !isUntouched(change));

const drainsNodes = ({ pools }: ShootChange): boolean => pools.some(({ drains }) => drains);

const breaksMaintenance = ({ answer }: ProfileReport): boolean =>
  answer.pools.some(({ worse }) => worse.includes('fails'));

function shootSection(shoot: ShootReport, isWide: boolean): CommentSection {
  const { title, where, change, error } = shoot;
  if (error !== undefined) {
    const subject = shoot.shoot === '' ? title : `shoot ${title}`;
    return {
      heading: `${subject} could not be checked`,
      blocks: [change.errors.map(errorLine)],
    };
  }
  return { heading: `shoot ${title} (${where})`, blocks: impactBlocks(change, isWide) };
}

/** A removed profile has no section, because `removalBlocks` names it. */
function profileSection(profile: ProfileReport, isWide: boolean): readonly CommentSection[] {
  const { title, change, answer, error } = profile;
  if (change === 'removed') return [];

  const errors = answer.errors.map(errorLine);
  if (error !== undefined) return [{ heading: `${title} could not be checked`, blocks: [errors] }];

  const heading = `${title} (${answer.where})`;
  if (change === 'changed') return [{ heading, blocks: profileBlocks(answer, isWide) }];
  const verdict = answer.allowed ? 'The new profile is valid.' : 'The new profile is not valid:';
  return [{ heading, blocks: [[verdict, ...errors]] }];
}

const removalBlocks = ({ removed, profiles }: Report): readonly Block[] => [
  ...section(
    'Warning: the change deletes these Shoots from the files. Deleting a Shoot destroys its cluster:',
    removed.map(({ title, where }) => `  ${title} (${where})`),
  ),
  ...section(
    'Warning: the change deletes these profiles from the files:',
    profiles
      .filter(({ change }) => change === 'removed')
      .map(({ title, answer }) => `  ${title} (${answer.where})`),
  ),
];

/** Only a comment needs these, because the text has them on stderr. */
const messageBlocks = ({ warnings, notes }: Messages): readonly Block[] => [
  ...section('Warnings:', indented(warnings)),
  ...section('Notes:', indented(notes)),
];

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

function summaryLines({ shoots, removed, profiles }: Report, maxNames: number): readonly string[] {
  const list = (label: string, items: readonly { readonly title: string }[]): readonly string[] => {
    const titles = items.map(({ title }) => title);
    return titles.length === 0 ? [] : [`${label}: ${listSome(titles, maxNames)}`];
  };
  const whose = (matches: (change: ShootChange) => boolean): readonly ShootReport[] =>
    shoots.filter(({ change }) => matches(change));
  const withPool = (matches: (pool: PoolChange) => boolean): readonly ShootReport[] =>
    whose(({ pools }) => pools.some(matches));
  const withNote = (code: ImpactNote['code']): readonly ShootReport[] =>
    withPool((pool) => hasNote(pool, code));
  const inHibernation = (state: ShootChange['hibernation']): readonly ShootReport[] =>
    whose((change) => change.hibernation === state && !isUntouched(change));

  const refused = whose(({ allowed }) => !allowed);
  const incomplete = whose(({ unresolved }) => unresolved !== undefined);
  const shrinking = withPool(({ shrinks, fate }) => shrinks !== undefined || fate === 'removed');
  const losingFeatures = withPool(({ lostFeatures }) => lostFeatures !== undefined);
  const waiting = whose((change) => change.waitsForWindow === true && !isUntouched(change));
  const drained = whose(drainsNodes);
  const drainCount = `Nodes are drained in ${drained.length} of ${shoots.length} Shoots`;
  const kept = profiles.filter(({ change }) => change !== 'removed');
  const failedProfiles = kept.filter((profile) => !hasPassed(profile));
  // A changed profile may still force an update of these Shoots, which its own section says.
  const hasChangedProfile = profiles.some(({ change }) => change === 'changed');

  return [
    ...list('Profiles that are refused, strand a pool or were not fully checked', failedProfiles),
    ...list('Profiles that make a maintenance fail', kept.filter(breaksMaintenance)),
    ...list('Profiles that pass the check', kept.filter(hasPassed)),
    ...list(
      hasChangedProfile ? 'No direct effect on the nodes of' : 'No effect on the nodes of',
      whose(isUntouched),
    ),
    ...list('No longer in the files', removed),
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
    ...(drained.length === 0 ? [`${drainCount}.`] : list(drainCount, drained)),
  ];
}
