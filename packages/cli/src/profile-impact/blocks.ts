// What `impact` prints for a profile. Unless the output is wide, its length does not depend on the
// number of Shoots.
import type { Outlook, PoolOutlook } from '@gardener-inplace/validation';
import { type Block, section, table } from '../output/block.js';
import { counted, grouped, listSome, moreLine, truncateLines } from '../output/summarize.js';
import { stringAt } from '../validation/identity.js';
import type { PlacedError, ProfileAnswer, UnansweredShoot } from './answer.js';
import { shootNameOf } from './calendar.js';
import { countSubjects, listCauses, noNamespace, projectBlocks } from './causes.js';
import {
  type Finding,
  findingKinds,
  formatReason,
  listFindings,
  type Subject,
} from './findings.js';

const maxErrors = 20;
const maxVersionsInUse = 3;
const maxProjects = 4;
const maxNames = 10;

/** With more findings than this, only wide output lists the pools of each project. */
const maxListedFindings = 6;

export const verdictBlock = (answer: ProfileAnswer): Block => [
  formatVerdict(answer),
  ...describeScope(answer),
];

export function detailBlocks(answer: ProfileAnswer, isWide: boolean): readonly Block[] {
  const findings = subjectsOf(answer)
    .flatMap(listFindings)
    .sort((a, b) => findingKinds.indexOf(a.kind) - findingKinds.indexOf(b.kind));
  const having = (standing: Finding['standing']): readonly Finding[] =>
    findings.filter((finding) => finding.standing === standing);
  const worse = having('worse');
  const caused = having('caused');
  const earlier = having('earlier');
  const listsPools = isWide || worse.length <= maxListedFindings;

  return [
    ...(answer.pools.length === 0 ? [] : [countTable(answer.pools)]),
    ...(subjectsOf(answer).length === 0
      ? []
      : [conclude(answer, { worse, caused, earlier }, isWide)]),
    ...refusalBlocks(answer, isWide),
    ...section('No answer for these Shoots:', listUnanswered(answer.unanswered, isWide)),
    ...section('What gets worse:', listCauses(worse, isWide)),
    ...section('Other updates that the change causes:', listCauses(caused, isWide)),
    ...(listsPools ? projectBlocks('Worse in', worse, isWide) : []),
    ...(isWide ? projectBlocks('Updated in', caused, isWide) : []),
    ...(isWide ? section('What was so before:', listCauses(earlier, isWide)) : []),
    ...(isWide ? projectBlocks('As before in', earlier, isWide) : []),
  ];
}

const subjectsOf = ({ pools, controlPlanes }: ProfileAnswer): readonly Subject[] => [
  ...pools,
  ...controlPlanes,
];

function formatVerdict(answer: ProfileAnswer): string {
  const { kind, namespace, name, isNew, allowed, errors } = answer;
  const title = `${kind} ${qualify(namespace, name)}`;
  const subject = isNew ? 'the new profile' : 'the change';
  const harm = describeHarm(subjectsOf(answer));

  if (allowed) return `${title}: ${subject} is allowed${harm ? `, but ${harm}` : ''}.`;
  const verdict = isRefused(errors)
    ? `${subject} is refused`
    : `it is not known whether ${subject} is allowed`;
  return `${title}: ${verdict}${harm ? `, and it ${harm}` : ''}.`;
}

/** Names the gravest effect of the change, unless that is only more updates. */
function describeHarm(subjects: readonly Subject[]): string | undefined {
  const stranded = subjects.filter(({ worse }) => worse.includes('stranded'));
  if (stranded.length > 0) return `strands ${countSubjects(stranded)}`;
  const failing = subjects.filter(({ worse }) => worse.includes('fails'));
  return failing.length > 0 ? `makes the maintenance of ${countSubjects(failing)} fail` : undefined;
}

/** The rule PROFILE-03 only says that an object which may be in the way cannot be read. */
const isRefused = (errors: readonly PlacedError[]): boolean =>
  errors.some(({ rule }) => rule !== 'PROFILE-03');

/** Says what the verdict rests on, and what it leaves out. */
function describeScope(answer: ProfileAnswer): readonly string[] {
  const { source, judgedBy, unanswered } = answer;
  const lines = [describeShoots(answer)];
  const assumed = new Set(
    subjectsOf(answer)
      .filter((each) => each.isAssumed)
      .map(shootNameOf),
  );
  if (assumed.size > 0) {
    lines.push(
      `The running version is not known in ${counted(assumed.size, 'Shoot')}, so the answer assumes what a new Shoot would get: ${listSome([...assumed], maxNames)}.`,
    );
  }
  if (unanswered.length > 0) {
    lines.push(`There is no answer for ${counted(unanswered.length, 'Shoot')}; see below.`);
  }
  if (source === 'garden' && judgedBy === 'plugin') {
    lines.push(
      'The garden gave no verdict, because you may not write the profile. It may refuse more than the plugin does.',
    );
  }
  return lines;
}

function describeShoots({ isNew, source, shootsRead, pools }: ProfileAnswer): string {
  if (isNew && pools.length === 0) {
    return 'The garden has no such profile yet, so it was only validated.';
  }
  if (shootsRead === 0 && source === 'files') {
    return 'No Shoot was checked, because the files have none. Save them with kubectl get shoots,namespacedcloudprofiles -A -o json, and pass that file with --shoots.';
  }

  const read = `${counted(shootsRead, 'Shoot')} from the ${source}`;
  if (pools.length === 0) return `Read ${read}, and found no pool that uses the profile.`;
  const shoots = new Set(pools.map(shootNameOf));
  const projects = new Set(pools.map(({ namespace }) => namespace));
  return `Read ${read}. The profile applies to ${counted(pools.length, 'pool')} of ${counted(shoots.size, 'Shoot')} in ${counted(projects.size, 'project')}.`;
}

interface CountedRow {
  readonly title: string;
  readonly matches: (outlook: Outlook, pool: PoolOutlook) => boolean;
}

const countedRows: readonly CountedRow[] = [
  { title: 'in place, on the newest image', matches: ({ reach }) => reach === 'current' },
  { title: 'in place, one step from it', matches: ({ reach }) => reach === 'direct' },
  { title: 'in place, several steps from it', matches: ({ reach }) => reach === 'steps' },
  { title: 'in place, busy with an update', matches: ({ reach }) => reach === 'busy' },
  { title: 'in place, stranded', matches: ({ reach }) => reach === 'stranded' },
  { title: 'rolled', matches: (_, { updateStrategy }) => updateStrategy === 'AutoRollingUpdate' },
  { title: 'with a forced update', matches: ({ forced }) => forced.length > 0 },
  {
    title: 'with a failing maintenance',
    matches: ({ forced }) => forced.some(({ fails }) => fails),
  },
];

function countTable(pools: readonly PoolOutlook[]): Block {
  const rows = countedRows.map(({ title, matches }) => [
    title,
    pools.filter((pool) => matches(pool.before, pool)).length,
    pools.filter((pool) => matches(pool, pool)).length,
  ]);
  return table(['POOLS', 'BEFORE', 'AFTER'], rows);
}

function conclude(
  answer: ProfileAnswer,
  { worse, caused, earlier }: Readonly<Record<Finding['standing'], readonly Finding[]>>,
  isWide: boolean,
): readonly string[] {
  const count = (findings: readonly Finding[]): string =>
    countSubjects(findings.map(({ subject }) => subject));
  const countWithProjects = (findings: readonly Finding[]): string => {
    const projects = new Set(findings.map(({ subject }) => subject.namespace));
    return `${count(findings)} in ${counted(projects.size, 'project')}`;
  };
  const isGuess = subjectsOf(answer).some(({ isAssumed }) => isAssumed);
  const noHarm = `No pool is worse off${isGuess ? ', if the assumed versions run' : ''}.`;

  const lines = [worse.length === 0 ? noHarm : `Worse off: ${countWithProjects(worse)}.`];
  if (caused.length > 0) lines.push(`Updated, but not worse off: ${countWithProjects(caused)}.`);
  if (earlier.length > 0) {
    lines.push(`Stranded, forced or several steps behind, as before: ${count(earlier)}.`);
  }
  const hasUnlisted = worse.length > maxListedFindings || caused.length + earlier.length > 0;
  if (hasUnlisted && !isWide) lines.push('Use -o wide to list them by project.');
  return lines;
}

function refusalBlocks({ errors }: ProfileAnswer, isWide: boolean): readonly Block[] {
  const others = errors.filter((error) => !isVersionInUse(error)).map(formatError);
  const title = isRefused(errors) ? 'Why it is refused:' : 'Why that is not known:';
  const inUse = grouped(errors.filter(isVersionInUse), formatVersion);
  const shown = isWide ? inUse : inUse.slice(0, maxVersionsInUse);
  return [
    ...section(title, truncateLines(others, isWide ? Infinity : maxErrors, '  ')),
    ...shown.map((users) => listUsersOfVersion(users, isWide)),
    ...(shown.length < inUse.length ? [[moreLine(inUse.length - shown.length)]] : []),
  ];
}

const isVersionInUse = ({ rule }: PlacedError): boolean => rule === 'V-CP-12';

const formatVersion = ({ params }: PlacedError): string =>
  `${stringAt(params, 'image') || 'Kubernetes'} ${stringAt(params, 'version')}`;

/** Lists the Shoots and pools that use one removed version, with a line for each project. */
function listUsersOfVersion(
  errors: readonly [PlacedError, ...PlacedError[]],
  isWide: boolean,
): Block {
  const projectOf = ({ params }: PlacedError): string => stringAt(params, 'namespace');
  const formatUser = ({ params }: PlacedError): string =>
    [stringAt(params, 'shoot'), stringAt(params, 'pool')].filter((name) => name !== '').join('/');

  const projects = grouped(errors, projectOf).map(
    (same) =>
      `  ${projectOf(same[0]) || noNamespace}: ${listSome(same.map(formatUser), isWide ? Infinity : maxNames)}`,
  );
  return [
    `${formatVersion(errors[0])} cannot be removed, because it is in use (${errors[0].rule}):`,
    ...truncateLines(projects.sort(), isWide ? Infinity : maxProjects, '  '),
    '  To do: let the version expire first, and remove it when no Shoot uses it.',
  ];
}

function formatError(error: PlacedError): string {
  const place = error.where === undefined ? '' : `${error.where}: `;
  return `  ${place}${error.field}: ${formatReason(error)}`;
}

/** Shoots with the same first error share it. */
function listUnanswered(shoots: readonly UnansweredShoot[], isWide: boolean): readonly string[] {
  const describe = ({ errors: [error] }: UnansweredShoot): string =>
    error === undefined ? 'unknown' : `${error.field}: ${formatReason(error)}`;
  const formatName = ({ namespace, shoot, errors: [error] }: UnansweredShoot): string =>
    qualify(namespace, shoot || '<unnamed>') + (error?.where ? ` (${error.where})` : '');

  const lines = grouped(shoots, describe).flatMap((same) => [
    `  ${describe(same[0])}`,
    `    ${listSome(same.map(formatName), isWide ? Infinity : maxNames)}`,
  ]);
  if (lines.length === 0) return [];
  return [
    ...truncateLines(lines, isWide ? Infinity : maxErrors, '  '),
    '  To do: correct these Shoots, or add the NamespacedCloudProfiles that they name.',
  ];
}

const qualify = (namespace: string | undefined, name: string): string =>
  namespace ? `${namespace}/${name}` : name;
