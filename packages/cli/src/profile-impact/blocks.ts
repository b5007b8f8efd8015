// What `impact` prints for a profile: a summary of fixed length, then each cause once with what to
// do about it, and then the pools by project.
import type { Outlook, PoolOutlook } from '@gardener-inplace/validation';
import { type Block, section, table } from '../output/block.js';
import { counted, grouped, truncateLines } from '../output/summarize.js';
import { stringAt } from '../validation/identity.js';
import type { PlacedError, ProfileAnswer, UnansweredShoot } from './answer.js';
import {
  adviceByKind,
  type Finding,
  findingKinds,
  formatReason,
  listFindings,
} from './findings.js';

const maxErrors = 20;
const maxReasons = 3;
const noNamespace = '<no namespace>';

export function profileBlocks(answer: ProfileAnswer, isWide: boolean): readonly Block[] {
  const findings = answer.pools
    .flatMap(listFindings)
    .sort((a, b) => findingKinds.indexOf(a.kind) - findingKinds.indexOf(b.kind));
  const worse = findings.filter(({ isWorse }) => isWorse);
  const earlier = findings.filter(({ isWorse }) => !isWorse);

  return [
    [formatVerdict(answer), ...describeScope(answer)],
    ...(answer.pools.length === 0
      ? []
      : [countTable(answer.pools), conclude(worse, earlier, isWide)]),
    ...refusalBlocks(answer, isWide),
    ...section('No answer for these Shoots:', listUnanswered(answer.unanswered)),
    ...section('What gets worse:', listCauses(worse, isWide)),
    ...projectBlocks('Worse in', worse, isWide),
    ...(isWide ? section('What was so before:', listCauses(earlier, isWide)) : []),
    ...(isWide ? projectBlocks('As before in', earlier, isWide) : []),
  ];
}

function formatVerdict(answer: ProfileAnswer): string {
  const { kind, namespace, name, isNew, allowed, errors, pools } = answer;
  const title = `${kind} ${qualify(namespace, name)}`;
  const subject = isNew ? 'the new profile' : 'the change';
  const harm = describeHarm(pools);

  if (allowed) return `${title}: ${subject} is allowed${harm ? `, but ${harm}` : ''}.`;
  const verdict = isRefused(errors)
    ? `${subject} is refused`
    : `it is not known whether ${subject} is allowed`;
  return `${title}: ${verdict}${harm ? `, and it ${harm}` : ''}.`;
}

/** Names the gravest effect of the change, unless that is only more updates. */
function describeHarm(pools: readonly PoolOutlook[]): string | undefined {
  const stranded = pools.filter(({ worse }) => worse.includes('stranded')).length;
  if (stranded > 0) return `strands ${counted(stranded, 'pool')}`;
  const failing = pools.filter(({ worse }) => worse.includes('fails')).length;
  return failing > 0 ? `makes the maintenance of ${counted(failing, 'pool')} fail` : undefined;
}

/** The rule PROFILE-03 only says that an object which may be in the way cannot be read. */
const isRefused = (errors: readonly PlacedError[]): boolean =>
  errors.some(({ rule }) => rule !== 'PROFILE-03');

/** Says what the verdict rests on, and what it leaves out. */
function describeScope(answer: ProfileAnswer): readonly string[] {
  const { source, judgedBy, unanswered } = answer;
  const lines = [describeShoots(answer)];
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
  if (isNew) return 'The garden has no such profile yet, so it was only validated.';
  if (shootsRead === 0 && source === 'files') {
    return 'No Shoot was checked, because the files have none. Save them with kubectl get shoots,namespacedcloudprofiles -A -o json, and pass that file with --shoots.';
  }

  const read = `${counted(shootsRead, 'Shoot')} from the ${source}`;
  if (pools.length === 0) return `Read ${read}, and found no pool that uses the profile.`;
  const shoots = new Set(pools.map(({ namespace, shoot }) => qualify(namespace, shoot)));
  const projects = new Set(pools.map(({ namespace }) => namespace));
  return `Read ${read}. The profile applies to ${counted(pools.length, 'pool')} of ${counted(shoots.size, 'Shoot')} in ${counted(projects.size, 'project')}.`;
}

interface CountedRow {
  readonly title: string;
  readonly matches: (outlook: Outlook) => boolean;
}

const countedRows: readonly CountedRow[] = [
  { title: 'in place, on the newest image', matches: ({ reach }) => reach === 'current' },
  { title: 'in place, one step from it', matches: ({ reach }) => reach === 'direct' },
  { title: 'in place, several steps from it', matches: ({ reach }) => reach === 'steps' },
  { title: 'in place, busy with an update', matches: ({ reach }) => reach === 'busy' },
  { title: 'in place, stranded', matches: ({ reach }) => reach === 'stranded' },
  { title: 'rolled', matches: ({ reach }) => reach === undefined },
  { title: 'with a forced update', matches: ({ forced }) => forced.length > 0 },
  {
    title: 'with a failing maintenance',
    matches: ({ forced }) => forced.some(({ fails }) => fails),
  },
];

function countTable(pools: readonly PoolOutlook[]): Block {
  const rows = countedRows.map(({ title, matches }) => [
    title,
    pools.filter(({ before }) => matches(before)).length,
    pools.filter(matches).length,
  ]);
  return table(['POOLS', 'BEFORE', 'AFTER'], rows);
}

function conclude(
  worse: readonly Finding[],
  earlier: readonly Finding[],
  isWide: boolean,
): readonly string[] {
  const projects = new Set(worse.map(({ pool }) => pool.namespace));
  const lines = [
    worse.length === 0
      ? 'No pool is worse off.'
      : `Worse off: ${countPools(worse)} in ${counted(projects.size, 'project')}.`,
  ];
  const first = findFirstWindow(worse);
  if (first !== undefined) lines.push(`The first of their forced updates can begin at ${first}.`);
  if (earlier.length > 0) {
    const hint = isWide ? '' : '; use -o wide to list them';
    lines.push(
      `Stranded, forced or several steps behind, as before: ${countPools(earlier)}${hint}.`,
    );
  }
  return lines;
}

function refusalBlocks({ errors }: ProfileAnswer, isWide: boolean): readonly Block[] {
  const others = errors.filter((error) => !isVersionInUse(error)).map(formatError);
  const title = isRefused(errors) ? 'Why it is refused:' : 'Why that is not known:';
  return [
    ...section(title, truncateLines(others, isWide ? Infinity : maxErrors, '  ')),
    ...grouped(errors.filter(isVersionInUse), formatVersion).map(listUsersOfVersion),
  ];
}

const isVersionInUse = ({ rule }: PlacedError): boolean => rule === 'V-CP-12';

const formatVersion = ({ params }: PlacedError): string =>
  `${stringAt(params, 'image') || 'Kubernetes'} ${stringAt(params, 'version')}`;

/** Lists the Shoots and pools that use one removed version, with a line for each project. */
function listUsersOfVersion(errors: readonly [PlacedError, ...PlacedError[]]): Block {
  const projectOf = ({ params }: PlacedError): string => stringAt(params, 'namespace');
  const formatUser = ({ params }: PlacedError): string =>
    [stringAt(params, 'shoot'), stringAt(params, 'pool')].filter((name) => name !== '').join('/');

  const projects = grouped(errors, projectOf).map(
    (same) => `  ${projectOf(same[0]) || noNamespace}: ${same.map(formatUser).join(', ')}`,
  );
  return [
    `${formatVersion(errors[0])} cannot be removed, because it is in use (${errors[0].rule}):`,
    ...projects.sort(),
    '  To do: let the version expire first, and remove it when no Shoot uses it.',
  ];
}

function formatError(error: PlacedError): string {
  const place = error.where === undefined ? '' : `${error.where}: `;
  return `  ${place}${error.field}: ${formatReason(error)}`;
}

/** Names every Shoot. Those with the same first error share it. */
function listUnanswered(shoots: readonly UnansweredShoot[]): readonly string[] {
  const describe = ({ errors: [error] }: UnansweredShoot): string =>
    error === undefined ? 'unknown' : `${error.field}: ${formatReason(error)}`;
  const formatName = ({ namespace, shoot, errors: [error] }: UnansweredShoot): string =>
    qualify(namespace, shoot || '<unnamed>') + (error?.where ? ` (${error.where})` : '');

  const lines = grouped(shoots, describe).flatMap((same) => [
    `  ${describe(same[0])}`,
    `    ${same.map(formatName).join(', ')}`,
  ]);
  if (lines.length === 0) return [];
  return [
    ...lines,
    '  To do: correct these Shoots, or add the NamespacedCloudProfiles that they name.',
  ];
}

function listCauses(findings: readonly Finding[], isWide: boolean): readonly string[] {
  return grouped(findings, ({ kind }) => kind).flatMap((sameKind) => [
    ...grouped(sameKind, ({ title }) => title).flatMap((same) => {
      const reasons = [...new Set(same.flatMap((each) => each.reasons))].map(
        (each) => `    ${each}`,
      );
      return [
        `  ${countPools(same)} ${formatTitle(same)}`,
        ...truncateLines(reasons, isWide ? Infinity : maxReasons, '    '),
      ];
    }),
    `  To do: ${adviceByKind[sameKind[0].kind]}.`,
  ]);
}

/** Returns a block for each project. Wide output has a line for each time of a forced update. */
function projectBlocks(
  label: string,
  findings: readonly Finding[],
  isWide: boolean,
): readonly Block[] {
  const keyOf = ({ title, begins }: Finding): string => (isWide ? `${title} ${begins}` : title);
  return [...grouped(findings, ({ pool }) => pool.namespace)]
    .sort(([a], [b]) => (a.pool.namespace < b.pool.namespace ? -1 : 1))
    .map((inProject) => [
      `${label} ${inProject[0].pool.namespace || noNamespace}:`,
      ...grouped(inProject, keyOf).flatMap((same) => [
        `  ${formatTitle(same)}`,
        `    ${same.map(({ pool }) => `${pool.shoot}/${pool.pool}`).join(', ')}`,
      ]),
    ]);
}

function formatTitle(same: readonly [Finding, ...Finding[]]): string {
  const first = findFirstWindow(same);
  return first === undefined ? same[0].title : `${same[0].title}, from ${first}`;
}

function findFirstWindow(findings: readonly Finding[]): string | undefined {
  const times = new Set(findings.flatMap(({ begins }) => begins ?? []));
  return [...times].sort((a, b) => Date.parse(a) - Date.parse(b))[0];
}

const countPools = (findings: readonly Finding[]): string =>
  counted(new Set(findings.map(({ pool }) => pool)).size, 'pool');

const qualify = (namespace: string | undefined, name: string): string =>
  namespace ? `${namespace}/${name}` : name;
