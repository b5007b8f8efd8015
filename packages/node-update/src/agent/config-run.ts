// Starts and continues the run that applies one config, and records its progress in the journal.
import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { type Order, orderOf } from '@gardener-inplace/node-state/agent';
import type { StartDecision } from '../decide/next.js';
import { damagedState, writeJournal } from '../journal/journal-file.js';
import type { Journal, Run, UnitJob } from '../journal/journal.js';
import { readConfigFile, usable } from '../journal/last-applied.js';
import { paths } from '../paths.js';
import { mergeLeftovers } from '../plan/leftovers.js';
import { describeDisruptions, emptyPlan, type Plan } from '../plan/plan.js';
import type { Ports } from '../ports.js';
import { readStaged, stopStageCommand } from '../staging/store.js';
import { unchangedJobs } from '../steps/command-units.js';
import type { RunChange } from '../steps/step.js';
import { slowJobs } from '../steps/unit-jobs.js';
import type { Agent } from './agent.js';
import { carryOutRun, type RunEnd } from './carry-out.js';
import { forgetContainerdFault } from './check-containerd.js';
import { showHeldBack } from './held-back.js';
import { type Observation, textToApply } from './observe.js';

/** Stores the desired config, and writes a new run to the journal. No step is carried out yet. */
export async function startConfigRun(
  decision: StartDecision,
  observation: Observation,
  { ports, settings }: Agent,
): Promise<void> {
  const { plan } = decision;
  const { journal, checksum, node } = observation;
  const text = await textToApply(observation, ports);
  if (text === undefined || checksum === undefined) return;

  const startedAt = ports.clock.now();
  const isOrdered = decision.order !== undefined;
  let order: Order | undefined;
  if (isOrdered && node !== undefined) {
    const bootID = await ports.host.bootID();
    order = orderOf(node, { now: new Date(startedAt), checksum, bootID });
  }

  // The Node may still show why an earlier config was held back. An ordered run clears that later,
  // when it records its attempt.
  if (!isOrdered) await showHeldBack(node, { reason: undefined }, ports);

  ports.logger.info(
    { checksum, inPlace: describeDisruptions(plan.flags), ordered: isOrdered },
    'applying a config',
  );
  forgetContainerdFault(ports);
  ports.problems?.clear('staging');
  await stopStageCommand(ports, await readStaged(ports.files));

  // The config must be on disk before the journal refers to it.
  await ports.files.write(paths.inProgress, text, 0o600);

  const run: Run = {
    id: `${settings.nodeName}/${checksum.slice(0, 12)}/${startedAt}`,
    checksum,
    plan,
    ...(order && { order }),
    jobs: await findInheritedJobs(journal, ports),
    done: [],
    finished: false,
  };
  const { jobs: _, ...withoutJobs } = journal;
  await writeJournal(ports.files, { ...withoutJobs, run });
}

/** Finds the slow systemd jobs of a failed or abandoned run that the new run need not repeat. */
async function findInheritedJobs(
  journal: Journal,
  ports: Ports,
): Promise<readonly UnitJob[] | undefined> {
  const earlierJobs = journal.run?.failure === undefined ? journal.jobs : journal.run.jobs;
  const candidates = slowJobs(earlierJobs);
  if (candidates === undefined) return undefined;

  return unchangedJobs(candidates, { config: await readInProgressConfig(ports), ports });
}

/** Carries out the remaining steps of the journal's run, as far as that is possible now. */
export async function continueConfigRun(
  initialJournal: Journal,
  { ports, settings, signal, memory = {} }: Agent,
): Promise<RunEnd> {
  const config = await readInProgressConfig(ports);
  let journal = initialJournal;

  function run(): Run {
    if (journal.run === undefined) throw new Error('the journal has no run');
    return journal.run;
  }

  // The steps see a change only after it has been written.
  async function record(change: RunChange): Promise<void> {
    const updated = withChangedRun(journal, run(), applyChange(run(), change));
    await writeJournal(ports.files, updated);
    journal = updated;
  }

  const end = await carryOutRun({ ports, settings, signal, config, run, record }, memory);

  if (end === 'withdrawn') {
    const { run: _, ...withoutRun } = journal;
    await writeJournal(ports.files, withoutRun);
  }
  return end;
}

/** Merges a change into a run. A change with `failure: undefined` removes the failure. */
function applyChange(run: Run, change: RunChange): Run {
  const { failure, ...otherFields } = { ...run, ...change };
  return failure === undefined ? otherFields : { ...otherFields, failure };
}

/**
 * Returns the journal with the changed run, and with what follows from the change: the leftovers,
 * the applied checksum and the answered order. One write stores them all, so that a crash cannot
 * separate them.
 */
function withChangedRun(journal: Journal, before: Run, run: Run): Journal {
  const { leftovers, run: _, ...otherFields } = journal;

  const isFailureOrPlanNew = run.failure !== before.failure || run.plan !== before.plan;
  if (run.failure !== undefined && isFailureOrPlanNew) {
    return { ...otherFields, run, leftovers: mergeLeftovers(leftovers, run.plan) };
  }

  const completedStep = run.done.find((step) => !before.done.includes(step));
  if (completedStep === 'record-applied') {
    const remaining = leftoversOnceApplied(run, leftovers);
    return {
      ...otherFields,
      run,
      applied: run.checksum,
      sharesConfig: true,
      ...(remaining && { leftovers: remaining }),
    };
  }
  if (completedStep === 'configure-mirrors' && run.defersMirrors === true) {
    return { ...journal, run, leftovers: leftovers ?? emptyPlan };
  }
  if (completedStep === 'report' && run.order !== undefined) {
    return { ...journal, run, answered: run.order.claim };
  }
  return { ...journal, run };
}

/** Returns the leftovers that stay in the journal after the run has applied its config. */
function leftoversOnceApplied(run: Run, leftovers: Plan | undefined): Plan | undefined {
  // A run that only restores lost files has not cleaned up after abandoned runs.
  if (run.restores === true && leftovers !== undefined) return leftovers;

  // Even empty leftovers cause another run, which adds the deferred mirrors.
  return run.defersMirrors === true ? emptyPlan : undefined;
}

async function readInProgressConfig({ files }: Ports): Promise<OperatingSystemConfig> {
  const config = usable(await readConfigFile(files, paths.inProgress));
  if (config === undefined) throw damagedState(paths.inProgress);
  return config;
}
