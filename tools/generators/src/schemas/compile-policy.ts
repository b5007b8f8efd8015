import { join } from 'node:path';
import { Ajv } from 'ajv';
import standalone from 'ajv/dist/standalone/index.js';
import { root } from '../output.js';
import { importSources } from './import-sources.js';
import type { Schema } from './schema.js';

/** A row of packages/rollout/src/policy/keys.ts. */
interface Key {
  readonly value: {
    readonly type: string;
    readonly spelledType?: string;
    readonly schema: {
      readonly title: string;
      readonly maximum?: number;
      readonly maxItems?: number;
    };
  };
  readonly help: string;
  readonly ignoredBy?: Readonly<Record<string, string>>;
  readonly deprecated?: string;
  readonly isResolved?: true;
}

type Row = readonly [name: string, key: Key];

/** What keys.ts and schema.ts export. */
export interface PolicyTable {
  readonly keyRows: readonly Row[];
  readonly scheduleKeys: object;
  readonly policySchema: Schema;
  readonly helpText: (key: Key) => string;
}

export const policyFolder = 'packages/rollout/src/policy';

export const policyTable = async (): Promise<PolicyTable> =>
  (await importSources(join(root, policyFolder), 'keys.ts', 'schema.ts')) as PolicyTable;

const header = '// Generated from keys.ts by `npm run generate`. Do not edit.\n';

/** The validator of rollout policies in their canonical form. */
export function policyValidator({ policySchema, keyRows }: PolicyTable): string {
  const canonical = {
    ...policySchema,
    properties: Object.fromEntries(keyRows.map(([name, key]) => [name, key.value.schema])),
  };
  const isForReaders = (keyword: string): boolean => keyword === 'description';
  const schema = JSON.parse(
    JSON.stringify(canonical, (key, value: unknown) => (isForReaders(key) ? undefined : value)),
  ) as object;
  const ajv = new Ajv({
    allErrors: true,
    allowUnionTypes: true,
    messages: false,
    verbose: true,
    code: { source: true, esm: true },
  });
  const code = standalone
    .default(ajv, ajv.compile(schema))
    .replace(/"use strict";|export default \w+;|schemaPath:"[^"]*",/g, '')
    .replace(
      /const (err\d+) = ([^;]+);if\(vErrors === null\)\{vErrors = \[\1\];\}else \{vErrors.push\(\1\);\}/g,
      '(vErrors ??= []).push($2);\n',
    )
    .replace('export const validate', '$&: (value: unknown) => boolean');
  // ajv writes JavaScript without types, which the strict compiler rejects. So the generated file
  // turns its checks off.
  return `${header}// @ts-nocheck\n${code}\n`;
}

function docComment(paragraphs: readonly string[]): string {
  const lines = paragraphs.flatMap((text) => ['', ...text.match(/\S.{0,94}(?= |$)/g)!]).slice(1);
  if (lines.length === 1 && lines[0]!.length < 92) return `  /** ${lines[0]} */\n`;
  return `  /**\n${lines.map((line) => `   * ${line}`.trimEnd()).join('\n')}\n   */\n`;
}

const driverNames: Readonly<Record<string, string>> = {
  machines: "Shoots' pools under the controller",
  manual: '`roll`',
  nodes: 'pools without Gardener',
  'by-hand': 'nodes that you select',
};

/**
 * Where a key has no effect. An InPlacePool can be manual, so a key that only automatic pools
 * ignore must not name all of them.
 */
export const ignoredBy = (key: Key): string[] =>
  Object.entries(key.ignoredBy ?? {}).map(([driver, why]) =>
    why === 'the pool is automatic' ? 'automatic pools' : (driverNames[driver] ?? driver),
  );

/** The interfaces of a policy, with a doc comment for each key. */
export function policyTypes({ keyRows, scheduleKeys, helpText }: PolicyTable): string {
  const optional = ([name, key]: Row): string => {
    const { maximum = Infinity, maxItems = maximum } = key.value.schema;
    const unit = maxItems === maximum ? '' : ' entries';
    const limit = maxItems < Number.MAX_SAFE_INTEGER ? ` Limit: ${maxItems}${unit}.` : '';
    const unused = key.ignoredBy ? ` No effect for ${ignoredBy(key).join(' or ')}.` : '';
    const tags = key.deprecated === undefined ? [] : [`@deprecated ${key.deprecated}`];
    return `${docComment([helpText(key) + limit + unused, ...tags])}  readonly ${name}?: ${key.value.spelledType ?? key.value.type};\n`;
  };
  const canonical = ([name, key]: Row): string =>
    `${docComment([key.help])}  readonly ${name}?: ${key.value.type};\n`;
  const required = ([name, key]: Row): string =>
    `${docComment([key.help])}  readonly ${name}: ${key.value.type};\n`;
  const fields = (write: (row: Row) => string, has: (row: Row) => boolean): string =>
    keyRows.filter(has).map(write).join('');
  return `${header}import type { IntOrString } from '@gardener-inplace/api';
import type { CandidateView, Check, Hook, TimeWindow } from './values.js';

/**
 * The part of a policy that says when a node may start. Durations are written as \`90s\`, \`1h30m\`
 * or \`2d\`.
 */
export interface RolloutSchedule {
${fields(optional, ([name]) => name in scheduleKeys)}}

/**
 * How a pool is rolled out. Every key is optional. Use \`checkPolicy\` on one that comes from a
 * file or a form.
 */
export interface PoolPolicy extends RolloutSchedule {
${fields(optional, ([name]) => !(name in scheduleKeys))}}

/**
 * A policy as results hold it, such as that of \`checkPolicy\`. A window that was given as a string
 * is an object here.
 */
export interface CanonicalPolicy extends PoolPolicy {
${fields(canonical, ([, key]) => key.value.spelledType !== undefined)}}

/** A policy with its defaults filled in, apart from those of the schedule. */
export interface ResolvedPolicy extends CanonicalPolicy {
${fields(required, ([, key]) => key.isResolved === true)}  /** Whether the drain timeout was configured, or is the default. */
  readonly isDrainTimeoutStated?: boolean;
}
`;
}
