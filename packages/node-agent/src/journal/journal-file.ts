import { isRecord } from '@gardener-inplace/api';
import { paths } from '../paths.js';
import { fits, list, optional, record, text, truth } from '../plan/shape.js';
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

/** Undefined if the file is damaged. Throws for the journal of a newer release, which must not be overwritten. */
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
    detail: path === paths.journal ? 'the file is not a journal of format 1' : 'the config of the current run is missing or damaged',
    help: 'check the disk; after a minute the agent rebuilds its journal from the last applied config',
  });

function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

const texts = list(text);
const touchedUnits = list(record({ name: text, dropIns: texts }));

const plan = record({
  flags: record({ kubelet: record({}), certificateAuthoritiesRotation: record({}) }),
  files: record({ changed: texts, removed: texts }),
  units: record({
    changed: touchedUnits,
    removed: touchedUnits,
    removedDropIns: list(record({ unit: text, dropIn: text })),
    commands: list(record({ unit: text, command: text })),
  }),
  containerd: optional(record({ registries: texts })),
});

const order = record({ claim: text, attempt: record({}) });

const jobs = optional(list(record({ unit: text, command: text, phase: text })));

const shape = record({
  format: fits((format) => format === 1, '1'),
  applied: optional(text),
  leftovers: optional(plan),
  jobs,
  run: optional(record({ id: text, checksum: text, plan, order: optional(order), done: texts, jobs, finished: truth })),
});

/** The agent never writes null. */
const isJournal = (value: unknown): value is Journal =>
  isRecord(value) && !Object.values(value).includes(null) && shape(value, '') === undefined;
