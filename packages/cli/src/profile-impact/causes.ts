// Lists findings: each cause once with what to do about it, or the pools of each project.
import type { Block } from '../output/block.js';
import { counted, grouped, listSome, moreLine, truncateLines } from '../output/summarize.js';
import { causeOf, type Finding, isPool, type Remark, type Subject } from './findings.js';

type SameCause = readonly [Finding, ...Finding[]];

const maxCausesOfKind = 3;
const maxRemarks = 2;
const maxVersions = 3;

export const noNamespace = '<no namespace>';

/** Of each kind, the causes that concern the most pools come first. */
export function listCauses(findings: readonly Finding[], isWide: boolean): readonly string[] {
  return grouped(findings, ({ kind }) => kind).flatMap((sameKind) => {
    const causes = grouped(sameKind, causeOf).toSorted((a, b) => b.length - a.length);
    const shown = isWide ? causes : causes.slice(0, maxCausesOfKind);
    const rest = causes.length - shown.length;
    return [
      ...shown.flatMap((same) => describeCause(same, isWide)),
      ...(rest > 0 ? [`  ${moreLine(rest)}`] : []),
    ];
  });
}

function describeCause(same: SameCause, isWide: boolean): readonly string[] {
  const lowestFirst = same.toSorted(byVersion);
  const list = (remarks: readonly Remark[], prefix: string): readonly string[] => {
    const lines = grouped(remarks, ({ key }) => key).map(([{ text }]) => `    ${prefix}${text}`);
    return truncateLines(lines, isWide ? Infinity : maxRemarks, '    ');
  };
  const reasons = lowestFirst.flatMap((finding) => finding.reasons);
  const advice = lowestFirst.flatMap((finding) => finding.advice);
  return [
    `  ${countSubjects(same.map(({ subject }) => subject))} ${formatTitle(same, isWide)}`,
    ...list(reasons, ''),
    ...list(advice, 'To do: '),
  ];
}

/** Returns a block for each project. Wide output has a line for each maintenance window. */
export function projectBlocks(
  label: string,
  findings: readonly Finding[],
  isWide: boolean,
): readonly (Block & readonly string[])[] {
  const keyOf = (finding: Finding): string =>
    isWide ? `${causeOf(finding)} ${finding.from} ${finding.begins}` : causeOf(finding);
  return grouped(findings, ({ subject }) => subject.namespace)
    .toSorted(([a], [b]) => (a.subject.namespace < b.subject.namespace ? -1 : 1))
    .map((inProject) => [
      `${label} ${inProject[0].subject.namespace || noNamespace}:`,
      ...grouped(inProject, keyOf).flatMap((same) => [
        `  ${formatTitle(same, isWide)}`,
        `    ${same.map(({ subject }) => formatSubject(subject)).join(', ')}`,
      ]),
    ]);
}

function formatTitle(same: SameCause, isWide: boolean): string {
  const [{ label, component, outcome }] = same;
  const versions = [...new Set(same.toSorted(byVersion).map(({ from }) => from))];
  const running = listSome(versions, isWide ? Infinity : maxVersions);
  const drains = same.some((finding) => finding.drains) ? ' (drains)' : '';
  const first = findFirstWindow(same);
  const when = first === undefined ? '' : `, from ${first}`;
  return `${label}: ${component} ${running} ${outcome}${drains}${when}`;
}

const collator = new Intl.Collator('en', { numeric: true });

const byVersion = (a: Finding, b: Finding): number =>
  a.from === b.from ? 0 : collator.compare(a.from, b.from);

/** The times are all in UTC, so they sort as strings. */
const findFirstWindow = (findings: readonly Finding[]): string | undefined =>
  [...new Set(findings.flatMap(({ begins }) => begins ?? []))].sort()[0];

const formatSubject = (subject: Subject): string =>
  isPool(subject) ? `${subject.shoot}/${subject.pool}` : `${subject.shoot} (control plane)`;

/** Such as `3 pools and 1 control plane`. Each counts once. */
export function countSubjects(subjects: readonly Subject[]): string {
  const distinct = [...new Set(subjects)];
  const pools = distinct.filter(isPool).length;
  const controlPlanes = counted(distinct.length - pools, 'control plane');
  if (pools === distinct.length) return counted(pools, 'pool');
  return pools === 0 ? controlPlanes : `${counted(pools, 'pool')} and ${controlPlanes}`;
}
