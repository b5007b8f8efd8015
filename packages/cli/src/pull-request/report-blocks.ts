// Formats the answer for a pull request. A terminal shows the end of an output, so there the
// summary comes last. In a comment it comes first.
import { type Block, section } from '../output/block.js';
import type { Comment, CommentSection } from '../output/markdown.js';
import { truncateLines } from '../output/summarize.js';
import { detailBlocks, verdictBlock } from '../profile-impact/blocks.js';
import { calendarBlocks } from '../profile-impact/calendar.js';
import { errorLine, impactBlocks, isUntouched } from '../shoots/impact-blocks.js';
import { uncheckedBlocks } from '../shoots/unchecked.js';
import type { Messages } from './messages.js';
import type { ProfileReport } from './profile-reports.js';
import type { Report } from './report.js';
import {
  drainsNodes,
  headline,
  listJudged,
  listMaintainedPools,
  orderBlocks,
  removalBlocks,
  staleBlocks,
  summaryLines,
} from './report-summary.js';
import type { ShootReport } from './shoot-reports.js';

const maxNamesInText = 50;
const maxNamesInComment = 10;

export function reportBlocks(report: Report, isWide: boolean): readonly Block[] {
  const maxNames = isWide ? Infinity : maxNamesInText;
  const sections = [
    ...listAffected(report).map((shoot) => shootSection(shoot, isWide)),
    ...report.profiles.flatMap((profile) => profileSection(profile, isWide)),
  ];
  return [
    ...calendarBlocks(listMaintainedPools(report), isWide),
    ...sections.flatMap(({ heading, blocks }) => [[`${heading}:`], ...blocks]),
    ...uncheckedBlocks(report.unchecked),
    ...staleBlocks(report, maxNames),
    ...removalBlocks(report, maxNames),
    ...orderBlocks(report, maxNames),
    summaryLines(report, maxNames),
  ];
}

export function reportComment(report: Report): Comment {
  const sectionsOf = (shoots: readonly ShootReport[]): readonly CommentSection[] =>
    shoots.map((shoot) => {
      const { heading, blocks } = shootSection(shoot, false);
      const notes = shoot.notes.filter((note) => note !== shoot.change.assumed);
      return { heading, blocks: [...blocks, ...messageBlocks({ ...shoot, notes })] };
    });

  const affected = listAffected(report);
  const allowed = affected.filter(({ change }) => change.allowed);
  return {
    title: headline(report),
    summary: [
      ...removalBlocks(report, maxNamesInComment),
      ...orderBlocks(report, maxNamesInComment),
      ...calendarBlocks(listMaintainedPools(report), false),
      summaryLines(report, maxNamesInComment),
      ...staleBlocks(report, maxNamesInComment),
      ...messageBlocks(report),
      ...uncheckedBlocks(report.unchecked),
    ],
    sections: [
      ...report.profiles.flatMap((profile) => profileSection(profile, false)),
      ...sectionsOf(affected.filter(({ change }) => !change.allowed)),
      ...sectionsOf(allowed.filter(({ change }) => drainsNodes(change))),
      ...sectionsOf(allowed.filter(({ change }) => !drainsNodes(change))),
    ],
  };
}

const listAffected = (report: Report): readonly ShootReport[] =>
  listJudged(report).filter(
    ({ change, isTouched }) => !isUntouched(change) || (isTouched && change.assumed),
  );

function shootSection(shoot: ShootReport, isWide: boolean): CommentSection {
  const { title, where, change, error } = shoot;
  if (error !== undefined) {
    const subject = shoot.shoot === '' ? title : `shoot ${title}`;
    return {
      heading: `${subject} could not be checked`,
      blocks: [change.errors.map(errorLine)],
    };
  }
  const preface = shoot.isTouched
    ? []
    : [['The change leaves this manifest alone. Applying it again has this effect:']];
  const blocks = [...preface, ...impactBlocks(change, isWide)];
  return { heading: `shoot ${title} (${where})`, blocks };
}

/** A profile that may be removed has no section, because `removalBlocks` names it. */
function profileSection(profile: ProfileReport, isWide: boolean): readonly CommentSection[] {
  const { title, change, answer, error } = profile;
  const errors = answer.errors.map(errorLine);
  if (change === 'removed') {
    const blocks = [truncateLines(errors, isWide ? Infinity : maxNamesInComment, '  ')];
    return answer.allowed ? [] : [{ heading: `${title} is still in use`, blocks }];
  }
  if (error !== undefined) return [{ heading: `${title} could not be checked`, blocks: [errors] }];

  const heading = `${title} (${answer.where})`;
  if (change === 'changed' || answer.pools.length > 0) {
    return [{ heading, blocks: [verdictBlock(answer), ...detailBlocks(answer, isWide)] }];
  }
  const verdict = answer.allowed ? 'The new profile is valid.' : 'The new profile is not valid:';
  return [{ heading, blocks: [[verdict, ...errors]] }];
}

/** Only a comment needs these, because the text has them on stderr. */
const messageBlocks = ({ warnings, notes }: Messages): readonly Block[] => [
  ...section('Warnings:', indented(warnings)),
  ...section('Notes:', indented(notes)),
];

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);
