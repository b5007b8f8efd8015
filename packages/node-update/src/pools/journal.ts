import type { ConfigSchema } from '@gardener-inplace/kube-runtime';
import { defineConfig } from '@gardener-inplace/kube-runtime/internal';
import type { HostReport, Order } from '@gardener-inplace/node-state/agent';
import { object, parseJournal, writeJournal } from '../journal/journal-file.js';
import { emptyJournal, type Journal } from '../journal/journal.js';
import { paths } from '../paths.js';
import type { Ports } from '../ports.js';
import { poolOf, type Work } from './work.js';

/**
 * The field `pool` of the agent's journal. Each entry is written before the action that it
 * announces.
 */
export interface PoolJournal {
  readonly run?: PoolRun | undefined;
  /** The `prepare` or `apply` that has been started, until its end is recorded. */
  readonly command?: Command | undefined;
  readonly staged?: PrepareOutcome | undefined;
  readonly success?: Success | undefined;
  /**
   * What a failed run has left undone. `upToDate` may not show that. Once its pool is gone, any
   * other has to finish it.
   */
  readonly unfinished?:
    | {
        readonly step: 'apply' | 'reboot';
        readonly bootID: string;
        readonly pool?: string | undefined;
      }
    | undefined;
  /** The same three for the node's other pools. */
  readonly others?: readonly PoolEntries[] | undefined;
}

type PoolEntries = Pick<PoolJournal, 'staged' | 'success' | 'unfinished'>;

/**
 * The journal with the entries of one pool in front. Those of pools that the node no longer obeys
 * are dropped.
 */
export function journalFor(
  { others = [], ...journal }: PoolJournal,
  pool: string,
  obeyed: readonly string[],
): PoolJournal {
  const all = [journal, ...others];
  const findResponsiblePool = (owner = ''): string | undefined =>
    obeyed.includes(owner) ? owner : pool;
  const collectEntries = (name: string): PoolEntries => ({
    staged: all.map(({ staged }) => staged).find((each) => each && poolOf(each) === name),
    success: all.map(({ success }) => success).find((each) => each && poolOf(each) === name),
    unfinished: all
      .map(({ unfinished }) => unfinished)
      .find((each) => each && findResponsiblePool(each.pool) === name),
  });
  const kept = obeyed
    .flatMap((name) => (name === pool ? [] : collectEntries(name)))
    .filter((each) => Object.values(each).some(Boolean));
  return { ...journal, ...collectEntries(pool), others: kept.length === 0 ? undefined : kept };
}

/**
 * A point in time that a correction of the clock does not move. `since` is monotonic, so it counts
 * only within that boot.
 */
interface MonotonicMoment {
  readonly bootID: string;
  readonly since: number;
}

/** `resume` follows the second boot that interrupted `apply`. */
const poolSteps = [
  'record',
  'ask',
  'prepare',
  'apply',
  'resume',
  'reboot',
  'verify',
  'report',
] as const;

/** One update of the drained node. `bootID` and `since` say when its current step began. */
export interface PoolRun extends MonotonicMoment {
  readonly work: Work;
  readonly order: Order;
  readonly step: (typeof poolSteps)[number];
  /** How often each command has been started. */
  readonly starts: { readonly prepare: number; readonly apply: number };
  /** A boot has cut `apply` short. */
  readonly wasCut?: boolean;
  /** The boot in which the last of them was started. */
  readonly changedOn?: string;
  /**
   * The order came with the annotation `marks.reboot`, so a reboot needs the controller's
   * agreement.
   */
  readonly asksToReboot?: boolean;
  /**
   * The value of the request that the run serves, whatever `upToDate` says. Empty if that was
   * withdrawn too late.
   */
  readonly request?: string | undefined;
  /** The node was claimed only because of a request. */
  readonly isOnRequest?: boolean | undefined;
  /** The result of `upToDate` that ended the run. */
  readonly report?: HostReport | undefined;
  readonly failure?: string | undefined;
}

export interface Command extends MonotonicMoment {
  /** What the command runner knows it by. */
  readonly id: string;
  readonly name: 'prepare' | 'apply';
  readonly work: Work;
}

/** How `prepare` has ended for a revision. */
interface PrepareOutcome {
  readonly revision: string;
  /** In a row; 0 after a success. */
  readonly failures: number;
  readonly detail?: string | undefined;
  /** Milliseconds since the epoch. */
  readonly at: number;
}

/** The last successful run, to recognise a host that never stays up to date. */
interface Success {
  readonly revision: string;
  /** Milliseconds since the epoch. Absent once the host has asked again. */
  readonly at?: number | undefined;
  /** After how many successes in a row the host asked again soon. */
  readonly relapses: number;
}

const string = { type: 'string' };
const number = { type: 'number' };
const strings: ConfigSchema = { type: 'array', items: string };
const moment = { bootID: string, since: number };
const work = object(
  {
    revision: string,
    environment: object({}),
    upToDate: strings,
    reboot: string,
    interval: number,
    timeout: number,
  },
  { prepare: strings, apply: strings },
);
const order = object({
  claim: string,
  vocabulary: string,
  attempt: object({ bootID: string, started: string }),
});
const starts = object({ prepare: number, apply: number });
const reportSchema = object({ revision: string, state: string, at: string });
const poolEntrySchemas = {
  staged: object({ revision: string, failures: number, at: number }, { detail: string }),
  success: object({ revision: string, relapses: number }, { at: number }),
  unfinished: object({ step: { enum: ['apply', 'reboot'] }, bootID: string }, { pool: string }),
};

const format = defineConfig<PoolJournal>(
  object(
    {},
    {
      run: object(
        { ...moment, work, order, step: { enum: poolSteps }, starts },
        {
          report: reportSchema,
          failure: string,
          changedOn: string,
          asksToReboot: { type: 'boolean' },
          wasCut: { type: 'boolean' },
          request: string,
          isOnRequest: { type: 'boolean' },
        },
      ),
      command: object({ ...moment, id: string, name: { enum: ['prepare', 'apply'] }, work }),
      ...poolEntrySchemas,
      others: { type: 'array', items: object({}, poolEntrySchemas) },
    },
  ),
);

type WholeJournal = Journal & { readonly pool?: PoolJournal };

/** Undefined if the file is damaged. Throws for the journal of a newer release. */
export function parsePoolJournal(bytes: Uint8Array | undefined): WholeJournal | undefined {
  const journal: WholeJournal | undefined =
    bytes === undefined ? emptyJournal : parseJournal(bytes);
  return format.problems(journal?.pool ?? {}).length === 0 ? journal : undefined;
}

export interface OpenJournal {
  readonly current: () => PoolJournal;
  readonly save: (journal: PoolJournal) => Promise<void>;
}

/**
 * A damaged journal is set aside. If it had a run, the Node still shows the attempt, which then
 * fails.
 */
export async function openPoolJournal({
  files,
  logger,
}: Pick<Ports, 'files' | 'logger'>): Promise<OpenJournal> {
  const bytes = await files.read(paths.journal);
  const parsed = parsePoolJournal(bytes);
  if (parsed === undefined) {
    await files.write(paths.damagedJournal, bytes ?? '', 0o600);
    await writeJournal(files, emptyJournal);
    logger.error({ copy: paths.damagedJournal }, 'replaced a damaged journal');
  }
  let whole: WholeJournal = parsed ?? emptyJournal;
  return {
    current: () => whole.pool ?? {},
    save: async (pool) => {
      const next = { ...whole, pool };
      await writeJournal(files, next);
      whole = next;
    },
  };
}
