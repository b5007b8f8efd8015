import { inPlaceSpecOf, type OperatingSystemConfig } from '@gardener-inplace/api';
import {
  orderOf,
  readiness,
  type Readiness,
  type StagingReport,
} from '@gardener-inplace/node-state/agent';
import { scheduleChange } from '../decide/delay.js';
import { decideNext, mustFinish, type Next } from '../decide/next.js';
import { damagedState, writeJournal } from '../journal/journal-file.js';
import type { Journal, Run } from '../journal/journal.js';
import { readConfigFile, usable } from '../journal/last-applied.js';
import { monotonic } from '../monotonic.js';
import { precondition } from '../notes.js';
import { paths } from '../paths.js';
import { mergeLeftovers } from '../plan/leftovers.js';
import { describeDisruptions, emptyPlan, type Plan } from '../plan/plan.js';
import { isBadConfig } from '../plan/read-config.js';
import type { Ports } from '../ports.js';
import { nextStaging } from '../staging/stage.js';
import { readStaged, stopStageCommand } from '../staging/store.js';
import { otherKubelet } from '../steps/await-node-status.js';
import { unchangedJobs } from '../steps/command-units.js';
import { heldBackPatch, withApplied } from '../steps/node-patch.js';
import type { RunChange, StepContext } from '../steps/step.js';
import { slowJobs } from '../steps/unit-jobs.js';
import { abandon, forgetUnstarted, keepFirstConfig } from './abandon.js';
import type { Agent } from './agent.js';
import { carryOutRun, type RunEnd } from './carry-out.js';
import { checkContainerd, forgetContainerdFault } from './check-containerd.js';
import { restoreAfterBoot } from './restore-after-boot.js';
import { observeForConfig, type Observation, textToApply } from './observe.js';
import { openJournal } from './open-journal.js';
import { keepShared, takeOver } from './take-over.js';

export interface Reconciliation {
  readonly then: 'again' | 'again-soon' | 'follow' | 'wait' | 'restart';
  /** What the agent is waiting for, for the log. */
  readonly waitsFor?: string;
  readonly secretName?: string | undefined;
  /** With `wait`: reconcile again after this many milliseconds at the latest. */
  readonly requeueAfter?: number;
}

export type { Agent };

/** Reads the journal, the Node and the Secret, and takes the next action. */
export async function reconcile(agent: Agent): Promise<Reconciliation> {
  const { ports, settings } = agent;
  const last = await takeOver(await openJournal(agent), ports);
  if (mustFinish(last) && last.run !== undefined) return continueConfigRun(last, agent);
  const journal = await restoreAfterBoot(last, ports, settings);
  const observation = await observeForConfig(journal, ports, settings);
  const next = decideNext(observation);
  const { secretName } = observation;
  const delay = remainingDelay(observation, agent);
  switch (next.do) {
    case 'continue':
      return { ...(await continueConfigRun(journal, agent)), secretName };
    case 'abandon':
      // Without a Node there are no pods, and no drain would come.
      if (observation.node !== undefined) await keepFirstConfig(next.run, agent);
      await abandon(journal, next.run, ports);
      return { then: 'again', secretName };
    case 'start':
      // A node that is drained, or has a config half applied, does not wait.
      if (
        delay > 0 &&
        journal.leftovers === undefined &&
        !(observation.node && readiness(observation.node).ready)
      ) {
        return { then: 'wait', waitsFor: 'reconciliation delay', requeueAfter: delay, secretName };
      }
      if (journal.run?.failure !== undefined && journal.run.checksum !== observation.checksum) {
        await abandon(journal, journal.run, ports);
      } else {
        await startRun(journal, observation, next.plan, next.order, agent);
      }
      return { then: 'again', secretName };
    case 'report-applied': {
      // The config's kubelet updates the Node as soon as it runs, which wakes the agent.
      const [kubelet] = findKubeletMismatch(observation);
      if (kubelet !== undefined) return { then: 'wait', waitsFor: `node: ${kubelet}`, secretName };
      return {
        then: (await reportApplied(observation, ports)) ? 'again' : 'again-soon',
        secretName,
      };
    }
    case 'wait':
      // If the node runs another OS version, applying the config again would be an update.
      if (
        await checkContainerd(
          journal,
          next.for === 'change' && observation.isOtherOs !== true,
          agent,
        )
      ) {
        return { then: 'again', secretName };
      }
      if (next.for === 'change') await forgetUnstarted(journal, ports.files);
      await forgetAnsweredOrder(
        { ...observation, journal: await keepShared(journal, ports.files) },
        ports,
      );
      return { ...(await waitAndStage(next, observation, agent)), secretName };
  }
}

/** Shows what is held back, and stages it one download at a time. */
async function waitAndStage(
  next: WaitDecision,
  observation: Observation,
  agent: Agent,
): Promise<Reconciliation> {
  const { report, work, ...timer } = await nextStaging(next, observation, agent);
  const isShown =
    next.for === 'retry' ||
    (await showHeldBack(
      describeHeldBack(next, observation.osHint),
      observation,
      agent.ports,
      report,
    ));
  if (work === undefined) {
    return {
      then: 'wait',
      waitsFor: [next.for, describeHeldBack(next) ?? []].flat().join(': '),
      ...timer,
    };
  }
  if (isShown) await work();
  return { then: isShown ? 'again' : 'again-soon', waitsFor: 'staging' };
}

type WaitDecision = Extract<Next, { readonly do: 'wait' }>;

/** Why a config is held back, for operators. Undefined if none is. */
function describeHeldBack({ plan, problem }: WaitDecision, osHint = ''): string | undefined {
  if (problem !== undefined) return `${problem.code}: ${problem.detail}`;
  if (plan === undefined) return undefined;
  return describeDisruptions(plan.flags).join(', ') + (plan.flags.operatingSystem ? osHint : '');
}

/** Returns false after a conflict. The change to the Node triggers another reconciliation. */
async function showHeldBack(
  why: string | undefined,
  { node }: Observation,
  { api }: Ports,
  staging?: StagingReport,
): Promise<boolean> {
  const patch = node && heldBackPatch(node, why, staging);
  return patch === undefined || (await api.patchNode(patch)) !== undefined;
}

function remainingDelay({ checksum, node }: Observation, { ports, memory = {} }: Agent): number {
  if (checksum === undefined) return 0;
  const now = monotonic(ports.clock);
  memory.schedule = scheduleChange(memory.schedule, checksum, node, now);
  return memory.schedule.dueAt - now;
}

async function startRun(
  { jobs, ...journal }: Journal,
  observation: Observation,
  plan: Plan,
  order: Readiness | undefined,
  { ports, settings }: Agent,
): Promise<void> {
  const { checksum, node } = observation;
  const text = await textToApply(observation, ports);
  if (text === undefined || checksum === undefined) return;
  const started = ports.clock.now();
  const ordered = order &&
    node && {
      order: orderOf(node, { now: new Date(started), checksum, bootID: await ports.host.bootID() }),
    };
  // Clear the reason that held back an earlier config. An ordered run clears it when it records its
  // attempt.
  if (order === undefined) await showHeldBack(undefined, observation, ports);
  ports.logger.info(
    { checksum, inPlace: describeDisruptions(plan.flags), ordered: order !== undefined },
    'applying a config',
  );
  forgetContainerdFault(ports);
  ports.problems?.clear('staging');
  await stopStageCommand(ports, await readStaged(ports.files));
  // Write the config before the journal refers to it.
  await ports.files.write(paths.inProgress, text, 0o600);
  const earlier = slowJobs(journal.run?.failure === undefined ? jobs : journal.run.jobs);
  const run: Run = {
    id: `${settings.nodeName}/${checksum.slice(0, 12)}/${started}`,
    checksum,
    plan,
    ...ordered,
    jobs:
      earlier && (await unchangedJobs(earlier, { config: await inProgressConfig(ports), ports })),
    done: [],
    finished: false,
  };
  await writeJournal(ports.files, { ...journal, run });
}

async function continueConfigRun(
  journal: Journal,
  { ports, settings, signal, memory = {} }: Agent,
): Promise<Reconciliation> {
  const config = await inProgressConfig(ports);
  let current = journal;
  const run = (): Run => {
    if (current.run === undefined) throw new Error('the journal has no run');
    return current.run;
  };
  const record: StepContext['record'] = async (change) => {
    const next = withOutcome({ ...current, run: changed(run(), change) }, run());
    await writeJournal(ports.files, next);
    current = next;
  };
  const end = await carryOutRun({ ports, settings, signal, config, run, record }, memory);
  if (end === 'withdrawn') await writeJournal(ports.files, withoutRun(current));
  return { then: nextAfterRun[end] };
}

const nextAfterRun: Readonly<Record<RunEnd, Reconciliation['then']>> = {
  finished: 'again',
  pending: 'again-soon',
  following: 'follow',
  restart: 'restart',
  withdrawn: 'again',
};

function changed({ failure: before, ...run }: Run, change: RunChange): Run {
  const { failure, ...rest } = { failure: before, ...change };
  return { ...run, ...rest, ...(failure && { failure }) };
}

const withoutRun = ({ run: _, ...journal }: Journal): Journal => journal;

/**
 * Updates the rest of the journal to match a changed run, in the same write: leftovers, the applied
 * checksum and the order that has got its result.
 */
function withOutcome(journal: Journal, before: Run): Journal {
  const { leftovers, run, ...rest } = journal;
  if (run === undefined) return journal;
  const isNewlyLeft =
    run.failure !== undefined && (run.failure !== before.failure || run.plan !== before.plan);
  if (isNewlyLeft) return { ...rest, run, leftovers: mergeLeftovers(leftovers, run.plan) };
  const step = run.done.find((name) => !before.done.includes(name));
  if (step === 'record-applied') {
    const kept = run.restores === true ? leftovers : undefined;
    const left = run.defersMirrors === true ? (kept ?? emptyPlan) : kept;
    return {
      ...rest,
      run,
      applied: run.checksum,
      sharesConfig: true,
      ...(left && { leftovers: left }),
    };
  }
  if (step === 'configure-mirrors' && run.defersMirrors === true) {
    return { ...journal, leftovers: leftovers ?? emptyPlan };
  }
  return step === 'report' && run.order !== undefined
    ? { ...journal, answered: run.order.claim }
    : journal;
}

async function inProgressConfig({ files }: Ports): Promise<OperatingSystemConfig> {
  const config = usable(await readConfigFile(files, paths.inProgress));
  if (config === undefined) throw damagedState(paths.inProgress);
  return config;
}

function findKubeletMismatch({ node, config }: Observation): readonly string[] {
  if (node === undefined || config === undefined || isBadConfig(config)) return [];
  return otherKubelet(node, inPlaceSpecOf(config).value?.kubelet ?? '');
}

/** Returns whether the Node was patched. */
async function reportApplied(
  { node, checksum, config }: Observation,
  { api }: Ports,
): Promise<boolean> {
  if (node === undefined || checksum === undefined || config === undefined || isBadConfig(config)) {
    return false;
  }
  return (await api.patchNode(withApplied(precondition(node), checksum, config))) !== undefined;
}

/**
 * Records that the ready mark was removed, so that the next mark counts as a new order even if it
 * is set while the agent is down.
 */
async function forgetAnsweredOrder(
  { journal, node }: Observation,
  { files }: Ports,
): Promise<void> {
  if (journal.answered === undefined || node === undefined || readiness(node).ready) return;
  const { answered: _, ...rest } = journal;
  await writeJournal(files, rest);
}
