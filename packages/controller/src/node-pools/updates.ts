// Plays the agent for the option `update` of `runNodeRollout`. Whatever it decides on is read from the server, never from a cache.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type Clock, isKubeError, type KubeClient, sleep } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { type Attempt, attemptPatch, readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import { claimId } from '@gardener-inplace/node-state/marks';
import { find } from '../loop/live-nodes.js';
import { type Carried, createSignsOfLife } from './signs-of-life.js';

export type Update = (node: Node, target: string, signal: AbortSignal) => unknown;

interface UpdateOptions {
  readonly client: KubeClient;
  readonly lease: { readonly namespace: string; readonly name: string };
  readonly update: Update;
  readonly timeoutMilliseconds: number;
  readonly clock: Clock;
  readonly onWarning: (text: string) => void;
}

interface Run {
  readonly node: Node;
  readonly claim: string;
  readonly attempt: Attempt & { readonly target: string };
  /** Aborts when the rollout no longer waits for this attempt. */
  readonly givenUp: AbortController;
  /** The outcome of the call that was made for the Node before this one. */
  readonly known: Carried | undefined;
}

const pollMilliseconds = 2000;
/** Once the program is stopping, a result is tried for about ten seconds. */
const lastRounds = 10;
/** For how long the outcome of an update that deleted its Node is kept for the Node that registers next. */
const carriedMilliseconds = 30 * 60_000;

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error)) || 'the update failed';
const hostOf = ({ status }: Node): string | undefined => (status?.nodeInfo as { readonly systemUUID?: string } | undefined)?.systemUUID;
const tooLate = 'the update did not finish in time';
const never = new AbortController().signal;

function claimOf(node: Node): string | undefined {
  const { claim } = decodeNode(node).marks;
  return claim && claimId(claim);
}

/** A node that someone has uncordoned may have pods again. */
function isDue(node: Node): boolean {
  const { phase, marks } = decodeNode(node);
  return (phase === 'Ready' || phase === 'Updating') && marks.cordoned && marks.claim !== undefined;
}

/** The attempt has failed by its deadline, was retried, or was taken for crashed. A cached Node may still show an earlier one. */
function isOvertaken({ attempt, claim }: Run, node: Node): boolean {
  const { phase, marks } = decodeNode(node);
  const later = Date.parse(marks.attempt?.started ?? '') - Date.parse(attempt.started);
  return later > 0 || (later === 0 && (phase === 'Failed' || claimOf(node) !== claim));
}

export function startUpdates({ client, lease, update, timeoutMilliseconds, clock, onWarning }: UpdateOptions, stop: AbortSignal) {
  const life = createSignsOfLife(client, { namespace: lease.namespace, name: `${lease.name}-updates` }, clock);
  const [broken, closing, closed] = [new AbortController(), new AbortController(), new AbortController()];
  const signal = AbortSignal.any([stop, broken.signal]);
  const renewing = life.renew(closed.signal, (error) => onWarning(`cannot show that updates are running: ${messageOf(error)}; retrying`));
  const workers = new Map<string, Promise<void>>();
  const runs = new Map<string, Run>();
  const patch = (name: string, body: object) => client.patch<Node>(resources.nodes, { name }, { type: 'merge', body });
  /** Later than what it answers, even if this clock is behind. */
  const after = (...times: readonly (string | undefined)[]): string =>
    new Date(Math.max(clock.now(), ...times.map((time) => Date.parse(time ?? '') + 1 || 0))).toISOString();
  const isStopping = (): boolean => signal.aborted || closing.signal.aborted;

  async function persist<T>(name: string, step: () => Promise<T>, roundsWhenStopping: number): Promise<T | undefined> {
    for (let [round, left] = [0, roundsWhenStopping]; ; round += 1) {
      try {
        return await step();
      } catch (error) {
        if (isStopping() && (left -= 1) < 0) return undefined;
        if (!isKubeError(error) || error.code !== 409) onWarning(`node/${name}: ${messageOf(error)}; retrying`);
        await sleep(clock, Math.min(pollMilliseconds, 20 * 2 ** round));
      }
    }
  }

  /** Of several replicas, the one whose patch is stored makes the attempt. */
  async function begin(name: string): Promise<Run | undefined> {
    await life.prove();
    const look = life.watch(name, signal);
    for (; !isStopping(); await sleep(clock, Math.max(pollMilliseconds, 100 * workers.size), closing.signal)) {
      const node = await find<Node>(client, resources.nodes, { name }, signal);
      if (node === undefined || !isDue(node)) return undefined;
      const { phase, marks } = decodeNode(node);
      const { isFree, carried } = await look(phase === 'Updating' ? marks.attempt.started : undefined);
      if (!isFree) continue;
      const [claim, bootID] = [marks.claim!, node.status?.nodeInfo?.bootID || 'unknown'];
      const attempt = { target: claim.target, bootID, started: after(claim.since, marks.attempt?.started) };
      const begun = await patch(name, attemptPatch(node, attempt));
      const isCarried = carried?.target === claim.target && clock.now() < carried.until && carried.host === hostOf(node);
      return { node: begun, claim: claimId(claim), attempt, givenUp: new AbortController(), known: isCarried ? carried : undefined };
    }
    return undefined;
  }

  /** Resolves to false if the Node that was updated is gone, or has lost its marks. */
  async function record({ node: begun, claim, attempt }: Run, failure: string | undefined): Promise<boolean> {
    const node = await find<Node>(client, resources.nodes, { name: nameOf(begun) }, never);
    if (node === undefined || node.metadata?.uid !== begun.metadata?.uid) return false;
    const [shown, isStanding] = [readiness(node).attempt, claimOf(node) === claim];
    if (shown?.started === attempt.started ? shown.ended !== undefined : !isStanding) return shown !== undefined;
    const ended = { ...attempt, ended: after(attempt.started) };
    const result = failure === undefined ? ({ result: 'successful' } as const) : ({ result: 'failed', message: failure } as const);
    // After a retry the result would count for an attempt that has not been made.
    const body = isStanding ? resultPatch(node, readiness(begun).vocabulary, { ...result, attempt: ended }) : attemptPatch(node, ended);
    await patch(nameOf(node), body);
    return true;
  }

  async function serve(name: string): Promise<void> {
    const run = await persist(name, () => begin(name), 0);
    if (run === undefined) return;
    const { node, attempt, givenUp, known } = run;
    runs.set(name, run);
    life.note(name, { runningAt: clock.now() });
    const deadline = clock.startTimer(timeoutMilliseconds, () => givenUp.abort(new Error(tooLate)));
    let failure = known?.failure;
    try {
      if (known === undefined) await update(node, attempt.target, AbortSignal.any([signal, givenUp.signal]));
    } catch (error) {
      // It was interrupted, as by a crash.
      if (signal.aborted) return life.note(name, { stopped: attempt.started });
      failure = messageOf(givenUp.signal.aborted ? givenUp.signal.reason : error);
      onWarning(`node/${name}: the update to ${attempt.target} failed: ${failure}`);
    } finally {
      deadline.cancel();
    }
    const isRecorded = await persist(name, () => record(run, failure), lastRounds);
    const carried = {
      target: attempt.target,
      failure: failure?.slice(0, 200),
      host: hostOf(node),
      until: clock.now() + carriedMilliseconds,
    };
    life.note(name, isRecorded === true ? null : { carried });
  }

  return {
    /** Takes the pool's nodes of each plan as hints. */
    follow(nodes: readonly Node[]): void {
      for (const node of nodes) {
        const [name, run] = [nameOf(node), runs.get(nameOf(node))];
        if (run !== undefined && isOvertaken(run, node)) run.givenUp.abort(new Error(tooLate));
        if (workers.has(name) || !isDue(node)) continue;
        const forget = (): void => void (workers.delete(name), runs.delete(name));
        workers.set(name, serve(name).finally(forget));
      }
    },
    /** Begins no further update, and waits for those that are running. If the rollout has ended with an error, they are aborted. */
    async close(isBroken: boolean): Promise<void> {
      for (const each of isBroken ? [broken, closing] : [closing]) each.abort();
      try {
        await Promise.all(workers.values());
      } finally {
        closed.abort();
        await renewing;
      }
    },
  };
}
