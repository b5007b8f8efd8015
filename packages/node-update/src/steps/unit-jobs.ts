import { oneAtATime } from '../credentials/secret-tokens.js';
import { followJob, isBusy } from '../decide/unit-job.js';
import type { UnitJob } from '../journal/journal.js';
import type { UnitCommand } from '../plan/plan.js';
import type { ServiceManager, UnitState } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { ProblemError, unitProblem, UnitBusy } from '../problems/problem.js';
import type { StepContext } from './step.js';

export type JobRequest = UnitCommand & Pick<UnitJob, 'key'>;

/**
 * Ends a step whose units are still starting or stopping. The step is carried out again later, and
 * then follows the same jobs.
 */
export class JobsPending extends Error {}

/** systemd did not say what became of a job. The unit may still be starting. */
export class JobUnknown extends ProblemError {}

export const isPending = ({ phase }: UnitJob): boolean => phase !== 'done' && phase !== 'failed';

/**
 * The jobs that a later step or run should follow instead of repeating them: those that are slow,
 * or may be.
 */
export function slowJobs(jobs: readonly UnitJob[] = []): readonly UnitJob[] | undefined {
  const slow = jobs.filter(
    (job) => isPending(job) || (job.phase === 'done' && job.isSlow === true),
  );
  return slow.length === 0 ? undefined : slow;
}

/**
 * `undefined` if the init system does not say. Units are asked for one by one, because one bad name
 * fails the whole call.
 */
export const readUnitState = async (
  services: ServiceManager,
  unit: string,
): Promise<UnitState | undefined> => (await services.states?.([unit]).catch(() => undefined))?.[0];

const isSameJobRequest = (one: JobRequest, other: JobRequest): boolean =>
  one.unit === other.unit && one.command === other.command && one.key === other.key;

/**
 * Gives each job to systemd once, side by side, and resolves when all have succeeded. Only one that
 * failed is repeated. The journal has a job before systemd does, because a second restart would cut
 * off the first.
 *
 * @param prepare called before any job is given, with those that will be
 */
export async function runJobs(
  context: StepContext,
  requests: readonly JobRequest[],
  prepare?: (due: readonly JobRequest[]) => Promise<void>,
): Promise<void> {
  if (requests.length === 0) return;
  const { ports, signal, run } = context;
  const bootID = await ports.host.bootID();
  const recorded = (request: JobRequest): UnitJob | undefined =>
    run().jobs?.find((job) => isSameJobRequest(job, request));
  const save = jobRecorder(context);
  const due: JobRequest[] = [];
  const errors: unknown[] = [];
  for (const request of requests) {
    const known = recorded(request);
    const job = known && (await currentJob(known, bootID, context));
    if (job === undefined) due.push(request);
    else await save(job);
    // A crash counts as a failure, although systemd's next attempt is followed.
    if (job?.failure !== undefined && (job.phase === 'failed' || job.failure !== known?.failure)) {
      errors.push(unitProblem('UNIT_FAILED', job.unit, job.failure));
    }
  }

  if (due.length > 0) await prepare?.(due);
  const sent = await Promise.all(
    due.map(async (job) =>
      newJob(job, bootID, await readUnitState(ports.services, job.unit), recorded(job)?.failure),
    ),
  );
  await save(...sent);
  const send = async (job: UnitJob): Promise<void> => {
    try {
      await ports.services[job.command](job.unit);
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof UnitBusy) {
        ports.logger.info({ unit: job.unit, job: job.command }, 'following a slow unit');
        return save(followJob({ ...job, phase: 'queued' }, error.state, bootID) ?? job);
      }
      errors.push(error);
      return save({ ...job, phase: 'failed', failure: errorDetail(error) });
    }
    await save({ unit: job.unit, command: job.command, key: job.key, bootID, phase: 'done' });
  };
  for (const result of await Promise.allSettled(sent.map(send))) {
    if (result.status === 'rejected') throw result.reason;
  }

  const pending = requests.flatMap((request) => recorded(request) ?? []).filter(isPending);
  if (pending.length === 0) ports.problems?.clear('jobs');
  else ports.problems?.report('jobs', new AggregateError(pending.flatMap(listJobProblems)));
  if (errors.length > 0) throw errors[0];
  if (pending.length > 0) throw new JobsPending(pending.map(describe).join('; '));
}

/** `undefined` if the job has to be given, or given again. */
async function currentJob(
  job: UnitJob,
  bootID: string,
  { ports }: StepContext,
): Promise<UnitJob | undefined> {
  if (job.phase === 'failed') return undefined;
  if (job.phase === 'done' && job.command === 'stop') {
    return job.bootID === bootID ? job : undefined;
  }
  // A slow job may be from an earlier run, and its unit may have failed since.
  if (job.phase === 'done') {
    return job.isSlow === true &&
      (await readUnitState(ports.services, job.unit))?.activeState === 'failed'
      ? undefined
      : job;
  }
  const unknown = (why = ''): never => {
    const detail = `systemd does not say whether the ${job.command} of ${job.unit} has ended${why}`;
    throw new JobUnknown(unitProblem('UNIT_FAILED', job.unit, detail).problem);
  };
  const [state] =
    (await ports.services
      .states?.([job.unit])
      .catch((error: unknown) => unknown(`: ${errorDetail(error)}`))) ?? [];
  if (state !== undefined) return followJob(job, state, bootID);
  return job.phase === 'sent' || job.bootID !== bootID || ports.services.states === undefined
    ? undefined
    : unknown();
}

const newJob = (
  request: JobRequest,
  bootID: string,
  state: UnitState | undefined,
  failure: string | undefined,
): UnitJob => ({
  ...request,
  bootID,
  phase: 'sent',
  ...(state && { before: isBusy(state) ? 'busy' : state.activeState }),
  ...(state?.invocation !== undefined && { invocation: state.invocation }),
  ...(failure !== undefined && { failure }),
});

/**
 * Keeps one job per unit. Jobs that end together share a write, and none is made without a change.
 */
function jobRecorder({ run, record }: StepContext): (...jobs: readonly UnitJob[]) => Promise<void> {
  const inTurn = oneAtATime();
  const changed = new Map<string, UnitJob>();
  return (...jobs) => {
    for (const job of jobs) changed.set(job.unit, job);
    return inTurn(async () => {
      const before = run().jobs ?? [];
      const after = [
        ...new Map([...before.map((job) => [job.unit, job] as const), ...changed]).values(),
      ];
      changed.clear();
      if (JSON.stringify(after) !== JSON.stringify(before)) await record({ jobs: after });
    });
  };
}

const describe = ({ unit, command }: UnitJob): string =>
  `${unit} is still ${command === 'stop' ? 'stopping' : 'starting'}`;

/** A failure stays on the Node while the next attempt runs. */
const listJobProblems = (job: UnitJob): readonly Error[] => [
  ...(job.failure === undefined ? [] : [unitProblem('UNIT_FAILED', job.unit, job.failure)]),
  unitProblem('UNIT_STARTING', job.unit, describe(job)),
];
