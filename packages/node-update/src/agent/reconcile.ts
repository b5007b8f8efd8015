// One pass of the agent that applies an OperatingSystemConfig: it observes the node, decides what
// to do, and does it.
import { inPlaceSpecOf } from '@gardener-inplace/api';
import { readiness } from '@gardener-inplace/node-state/agent';
import { scheduleChange } from '../decide/delay.js';
import {
  decideNext,
  mustFinish,
  type Next,
  type StartDecision,
  type WaitDecision,
} from '../decide/next.js';
import { writeJournal } from '../journal/journal-file.js';
import type { Journal, Run } from '../journal/journal.js';
import { usable } from '../journal/last-applied.js';
import { monotonic } from '../monotonic.js';
import { precondition } from '../notes.js';
import type { Ports } from '../ports.js';
import { nextStaging } from '../staging/stage.js';
import { otherKubelet } from '../steps/await-node-status.js';
import { withApplied } from '../steps/node-patch.js';
import { abandon, forgetUnstarted, keepFirstConfig } from './abandon.js';
import type { Agent } from './agent.js';
import type { RunEnd } from './carry-out.js';
import { checkContainerd } from './check-containerd.js';
import { continueConfigRun, startConfigRun } from './config-run.js';
import { describeHeldBack, showHeldBack } from './held-back.js';
import { observeForConfig, type Observation, readDesired } from './observe.js';
import { openJournal } from './open-journal.js';
import { repairFiles } from './repair-files.js';
import { restoreAfterBoot } from './restore-after-boot.js';
import { keepShared, takeOver } from './take-over.js';

/** The result of one pass, which tells the agent's loop how to go on. */
export interface Reconciliation {
  /**
   * - `again`: reconcile again at once.
   * - `again-soon`: reconcile again after a pause.
   * - `follow`: systemd is still starting or stopping a unit, so keep polling it.
   * - `wait`: there is nothing to do until something changes.
   * - `restart`: the agent's process must start again.
   */
  readonly then: 'again' | 'again-soon' | 'follow' | 'wait' | 'restart';
  /** What the agent is waiting for, for the log. */
  readonly waitsFor?: string;
  /** The Secret that holds the node's config. The loop watches it. */
  readonly secretName?: string | undefined;
  /** With `wait`: reconcile again after this many milliseconds at the latest. */
  readonly requeueAfter?: number;
}

/** Reads the journal, the Node and the Secret, and takes the next action. */
export async function reconcile(agent: Agent): Promise<Reconciliation> {
  const { ports, settings } = agent;

  const storedJournal = await openJournal(agent);
  if (mustFinish(storedJournal)) return finishOrderedRun(storedJournal, agent);

  const desired = await readDesired(ports, settings);
  if (desired.refusal !== undefined) {
    ports.problems?.report('refusal', desired.refusal);
    const { code, detail } = desired.refusal.problem;
    return {
      then: 'wait',
      waitsFor: `corrected-config: ${code}: ${detail}`,
      secretName: desired.secretName,
    };
  }
  ports.problems?.clear('refusal');

  const ownJournal = await takeOver(storedJournal, ports);
  const restoredJournal = await restoreAfterBoot(ownJournal, ports, settings);
  const journal = await repairFiles(restoredJournal, desired, agent);
  const observation = await observeForConfig(journal, desired, ports, settings);
  const next = decideNext(observation);

  const result = await carryOutDecision(next, observation, agent);
  return { ...result, secretName: observation.secretName };
}

/** Continues an ordered run, unless gardener-node-agent has ended it meanwhile. */
async function finishOrderedRun(storedJournal: Journal, agent: Agent): Promise<Reconciliation> {
  const journal = await takeOver(storedJournal, agent.ports);
  return mustFinish(journal) ? continueRun(journal, agent) : { then: 'again' };
}

function carryOutDecision(
  next: Next,
  observation: Observation,
  agent: Agent,
): Promise<Reconciliation> {
  // The delay counts from the first pass that sees a config, whatever that pass decides.
  const remainingDelay = trackDelay(observation, agent);

  switch (next.do) {
    case 'continue':
      return continueRun(observation.journal, agent);
    case 'abandon':
      return abandonRun(next.run, observation, agent);
    case 'start':
      return startWhenDue(next, remainingDelay, observation, agent);
    case 'report-applied':
      return reportApplied(observation, agent.ports);
    case 'wait':
      return idle(next, observation, agent);
  }
}

/** Remembers when the desired config is due, and returns the milliseconds until then. */
function trackDelay({ checksum, node }: Observation, { ports, memory = {} }: Agent): number {
  if (checksum === undefined) return 0;

  const now = monotonic(ports.clock);
  memory.schedule = scheduleChange(memory.schedule, checksum, node, now);
  return memory.schedule.dueAt - now;
}

async function continueRun(journal: Journal, agent: Agent): Promise<Reconciliation> {
  const end = await continueConfigRun(journal, agent);
  return { then: nextAfterRun[end] };
}

const nextAfterRun: Readonly<Record<RunEnd, Reconciliation['then']>> = {
  finished: 'again',
  pending: 'again-soon',
  following: 'follow',
  restart: 'restart',
  withdrawn: 'again',
};

async function abandonRun(
  run: Run,
  { journal, node }: Observation,
  agent: Agent,
): Promise<Reconciliation> {
  // A newer config waits for a drain once the first one is kept. Without a Node there are no pods
  // to protect, and that drain would never come.
  if (node !== undefined) await keepFirstConfig(run, agent);

  await abandon(journal, run, agent.ports);
  return { then: 'again' };
}

async function startWhenDue(
  decision: StartDecision,
  remainingDelay: number,
  observation: Observation,
  agent: Agent,
): Promise<Reconciliation> {
  const { journal, checksum } = observation;

  if (remainingDelay > 0 && !skipsDelay(observation)) {
    return { then: 'wait', waitsFor: 'reconciliation delay', requeueAfter: remainingDelay };
  }

  // The failed run of another config is abandoned first. The next pass starts the new run.
  if (journal.run?.failure !== undefined && journal.run.checksum !== checksum) {
    await abandon(journal, journal.run, agent.ports);
    return { then: 'again' };
  }

  await startConfigRun(decision, observation, agent);
  return { then: 'again' };
}

/** Whether the node must not wait, because a config is half applied or the node is drained. */
function skipsDelay({ journal, node }: Observation): boolean {
  if (journal.leftovers !== undefined) return true;
  return node !== undefined && readiness(node).ready;
}

/** Shows the applied config on the Node, as soon as the Node shows that config's kubelet. */
async function reportApplied(observation: Observation, { api }: Ports): Promise<Reconciliation> {
  const { node, checksum } = observation;
  const config = usable(observation.config);
  if (node === undefined || checksum === undefined || config === undefined) {
    return { then: 'again-soon' };
  }

  // The config's kubelet updates the Node as soon as it runs, which wakes the agent.
  const [kubeletMismatch] = otherKubelet(node, inPlaceSpecOf(config).value?.kubelet ?? '');
  if (kubeletMismatch !== undefined) return { then: 'wait', waitsFor: `node: ${kubeletMismatch}` };

  const patchedNode = await api.patchNode(withApplied(precondition(node), checksum, config));
  return { then: patchedNode === undefined ? 'again-soon' : 'again' };
}

/** Uses the time without a run to check containerd, to clean up, and to stage the next update. */
async function idle(
  decision: WaitDecision,
  observation: Observation,
  agent: Agent,
): Promise<Reconciliation> {
  const { ports } = agent;
  const isConfigApplied = decision.for === 'change';

  // A repair applies the config again. On another OS version, that would be an update.
  const mayRepair = isConfigApplied && observation.isOtherOs !== true;
  const isRepairDue = await checkContainerd(observation.journal, mayRepair, agent);
  if (isRepairDue) return { then: 'again' };

  if (isConfigApplied) await forgetUnstarted(observation.journal, ports.files);
  const journal = await keepShared(observation.journal, ports.files);
  await forgetAnsweredOrder({ ...observation, journal }, ports);

  return waitAndStage(decision, observation, agent);
}

/**
 * Records that the ready mark was removed, so that the next mark counts as a new order even if it
 * is set while the agent is down.
 */
async function forgetAnsweredOrder(
  { journal, node }: Observation,
  { files }: Ports,
): Promise<void> {
  const { answered, ...withoutAnswered } = journal;
  if (answered === undefined) return;

  const isMarkRemoved = node !== undefined && !readiness(node).ready;
  if (isMarkRemoved) await writeJournal(files, withoutAnswered);
}

/** Shows on the Node which config is held back, and stages it, one download in each pass. */
async function waitAndStage(
  decision: WaitDecision,
  observation: Observation,
  agent: Agent,
): Promise<Reconciliation> {
  const { report, download, requeueAfter } = await nextStaging(decision, observation, agent);

  // While a failed update waits for its retry, the Node's annotations are left as they are.
  if (decision.for !== 'retry') {
    const reason = describeHeldBack(decision, observation.osHint);
    const isShown = await showHeldBack(observation.node, { reason, staging: report }, agent.ports);
    if (!isShown && download !== undefined) return { then: 'again-soon', waitsFor: 'staging' };
  }

  if (download !== undefined) {
    await download();
    return { then: 'again', waitsFor: 'staging' };
  }

  return {
    then: 'wait',
    waitsFor: describeWait(decision),
    ...(requeueAfter !== undefined && { requeueAfter }),
  };
}

function describeWait(decision: WaitDecision): string {
  const reason = describeHeldBack(decision);
  return reason === undefined ? decision.for : `${decision.for}: ${reason}`;
}
