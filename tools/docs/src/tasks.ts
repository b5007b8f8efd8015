// A reader creates one pool, and then follows any number of tasks. So a task shows only its own
// fields, and all tasks have to fit together.
import { parse, parseAllDocuments, stringify } from 'yaml';
import { type Block, isManual, type Page } from './page.js';

const samplePoolSource = { page: 'docs/without-gardener/reboot.md', file: 'reboot.yaml' };

/** This guide has another first pool, not a further step. */
const alternativeStart = 'docs/without-gardener/kured.md';

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isTask = ({ attributes }: Block): boolean => attributes['add-to'] !== undefined;

/**
 * Merges maps and appends lists. Any other value replaces the present one, and `onReplaced` gets
 * its path.
 */
function mergeFields(
  present: unknown,
  added: unknown,
  onReplaced?: (path: string) => void,
  path = '',
): unknown {
  if (Array.isArray(present) && Array.isArray(added)) return [...present, ...added];
  if (isFields(present) && isFields(added)) {
    const merged = Object.entries(added).map(([key, value]) => [
      key,
      mergeFields(present[key], value, onReplaced, `${path}.${key}`),
    ]);
    return { ...present, ...Object.fromEntries(merged) };
  }
  if (present !== undefined && present !== added) onReplaced?.(path);
  return added;
}

/** The YAML of a pool after the reader has added the fields of a task. */
export const addFields = (pool: string, fields: string): string =>
  stringify(mergeFields(parse(pool), parse(fields)), { lineWidth: 0 });

/** Syntax errors are reported when the block runs. */
const parseDocuments = ({ language, code }: Block): readonly Fields[] =>
  (language === 'yaml'
    ? parseAllDocuments(code).map((document): unknown => document.toJS())
    : []
  ).filter(isFields);

const listManualBlocks = (pages: readonly Page[]) =>
  pages
    .filter(({ path }) => isManual(path))
    .flatMap(({ path, blocks }) => blocks.map((block) => ({ path, block })));

function conflictingTasks(pages: readonly Page[]): string[] {
  const problems: string[] = [];
  let sum: unknown = {};
  for (const { path, block } of listManualBlocks(pages).filter((each) => isTask(each.block))) {
    const report = (problem: string) => problems.push(`${path}:${block.line}: ${problem}`);
    const [fields = {}] = parseDocuments(block);
    if (block.attributes['add-to'] !== samplePoolSource.file) {
      report(`a task adds to ${samplePoolSource.file}`);
    } else if (Object.keys(fields).join() !== 'spec') {
      report('a task shows only the fields to add, from "spec:" down');
    } else {
      sum = mergeFields(sum, fields, (field) =>
        report(`another task sets ${field} to a different value`),
      );
    }
  }
  return problems;
}

function repeatedPools(pages: readonly Page[]): string[] {
  const pools = listManualBlocks(pages.filter(({ path }) => path !== alternativeStart)).flatMap(
    ({ path, block }) =>
      parseDocuments(block).flatMap(({ kind, metadata }) =>
        kind === 'InPlacePool' && isFields(metadata)
          ? [{ path, line: block.line, name: metadata['name'] }]
          : [],
      ),
  );
  return pools.flatMap(({ path, line, name }) => {
    const twin = pools.find((other) => other.name === name && other.path !== path);
    if (twin === undefined || path === samplePoolSource.page) return [];
    return [
      `${path}:${line}: this pool would replace the one of ${twin.path}; rename it, or show only the fields with add-to=`,
    ];
  });
}

/** Where following one page would undo another, each as `path:line: problem`. */
export const taskProblems = (pages: readonly Page[]): string[] => [
  ...conflictingTasks(pages),
  ...repeatedPools(pages),
];

function samplePool(pages: readonly Page[]): Block {
  const block = pages
    .find(({ path }) => path === samplePoolSource.page)
    ?.blocks.find(({ attributes }) => attributes['file'] === samplePoolSource.file);
  if (block === undefined) {
    throw new Error(
      `${samplePoolSource.page} has no block with file=${samplePoolSource.file}, to which the tasks add their fields`,
    );
  }
  return block;
}

/**
 * A page that works on the sample pool finds its file, as a reader does who has created the pool.
 */
export function withSamplePool(page: Page, pages: readonly Page[]): Page {
  const usesPool = page.blocks.some(
    (block) => isTask(block) || block.code.includes(samplePoolSource.file),
  );
  return usesPool ? { ...page, blocks: [samplePool(pages), ...page.blocks] } : page;
}

/**
 * What a reader does who follows every task of the manual. The pool must then be valid, without a
 * warning.
 */
export function allTasks(pages: readonly Page[]): Block[] {
  const code = `kubectl inplace validate -f ${samplePoolSource.file} 2>&1 | sed '/^note:/d' | diff - <(echo 'inplacepool/reboot valid')`;
  const tasks = listManualBlocks(pages)
    .map(({ block }) => block)
    .filter(isTask);
  return [samplePool(pages), ...tasks, { line: 1, language: 'sh', attributes: {}, code }];
}
