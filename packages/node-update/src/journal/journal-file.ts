import { isRecord } from '@gardener-inplace/api/internal';
import type { ConfigSchema } from '@gardener-inplace/kube-runtime';
import { defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { paths } from '../paths.js';
import type { FileSystem } from '../ports.js';
import { ProblemError } from '../problems/problem.js';
import { emptyJournal, type Journal } from './journal.js';

/** A missing journal reads as empty. Rejects if the file is damaged. */
export async function readJournal(files: FileSystem): Promise<Journal> {
  const bytes = await files.read(paths.journal);
  const journal = bytes === undefined ? emptyJournal : parseJournal(bytes);
  if (journal === undefined) throw damagedState(paths.journal);
  return journal;
}

export const writeJournal = (files: FileSystem, journal: Journal): Promise<void> =>
  files.write(paths.journal, `${JSON.stringify(journal, undefined, 1)}\n`, 0o600);

/**
 * Undefined if the file is damaged. Throws for the journal of a newer release, which must not be
 * overwritten.
 */
export function parseJournal(bytes: Uint8Array): Journal | undefined {
  const value = parse(new TextDecoder().decode(bytes));
  const format = isRecord(value) ? value['format'] : undefined;
  if (typeof format !== 'number' || format <= 1) return isJournal(value) ? value : undefined;
  throw new ProblemError({
    code: 'JOURNAL_UNREADABLE',
    place: paths.journal,
    detail: `the file has format ${format} and is not a journal of format 1`,
    help: 'update the agent, or move the file away to start from the last applied config',
  });
}

export const damagedState = (path: string): ProblemError =>
  new ProblemError({
    code: 'JOURNAL_UNREADABLE',
    place: path,
    detail:
      path === paths.journal
        ? 'the file is not a journal of format 1'
        : 'the config of the current run is missing or damaged',
    help: 'check the disk; after a minute the agent rebuilds its journal from the last applied config',
  });

function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

type FieldSchemas = Readonly<Record<string, ConfigSchema>>;

/** Unknown fields are allowed, because a later release may add some to format 1. */
export const object = (required: FieldSchemas, optional: FieldSchemas = {}): ConfigSchema => ({
  type: 'object',
  properties: { ...required, ...optional },
  required: Object.keys(required),
});
const list = (items: ConfigSchema): ConfigSchema => ({ type: 'array', items });
const string = { type: 'string' };
const strings = list(string);

const touchedUnits = list(object({ name: string, dropIns: strings }));
const plan = object(
  {
    flags: object({ kubelet: object({}), certificateAuthoritiesRotation: object({}) }),
    files: object({ changed: strings, removed: strings }),
    units: object({
      changed: touchedUnits,
      removed: touchedUnits,
      removedDropIns: list(object({ unit: string, dropIn: string })),
      commands: list(object({ unit: string, command: string })),
    }),
  },
  { containerd: { ...object({ registries: strings }), nullable: true } },
);
const jobs = list(object({ unit: string, command: string, phase: string }));
const runSchema = object(
  { id: string, checksum: string, plan, done: strings, finished: { type: 'boolean' } },
  {
    order: { ...object({ claim: string, attempt: object({}) }), nullable: true },
    jobs: { ...jobs, nullable: true },
  },
);

const journalFormat = defineConfig<Journal>({
  ...object(
    { format: { const: 1 } },
    { applied: string, leftovers: plan, jobs, run: runSchema, damagedFiles: strings },
  ),
  // The agent never writes null.
  additionalProperties: { not: { type: 'null' } },
});

const isJournal = (value: unknown): value is Journal => journalFormat.problems(value).length === 0;
