// Plays the agent for the option `update` of `runNodeRollout`. Whatever it decides on is read from
// the server, never from a cache. A second call can ruin a machine and waiting cannot, so a call is
// repeated only after its process has stopped or fallen silent.
import { formatDuration, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type Clock, isKubeError, type KubeClient, sleep } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { attemptPatch, type Order, orderView, readiness } from '@gardener-inplace/node-state/agent';
import { find } from '../loop/live-nodes.js';
import { mayPass } from '../loop/outage.js';
import { drainAgainPatch, isDue, isStillDrained, orderFor } from './attempts.js';
import { type Carried, createSignsOfLife } from './signs-of-life.js';
import { measureSilence } from './silence.js';
import { describeError, summarizeError } from './warnings.js';

export type Update = (node: Node, target: string, signal: AbortSignal) => unknown;

interface UpdateOptions {
  readonly client: KubeClient;
  readonly lease: { readonly namespace: string; readonly name: string };
  readonly update: Update;
  readonly timeoutMilliseconds: number;
  readonly drainPodSelector: string | undefined;
  readonly clock: Clock;
  readonly onWarning: (text: string) => void;
  /** Whether a replica with another target is in charge. */
  readonly isStandingBy: () => boolean;
}

interface Run extends Order {
  readonly node: Node;
  readonly target: string;
  /**
   * The outcome of an earlier call that could not be recorded. It takes the place of a new call.
   */
  readonly known: Carried | undefined;
  /** How many processes have died in this update. */
  readonly deaths: number;
}

const updatePollMilliseconds = 2000;
/** The shortest time between two warnings about a call that ignores its signal. */
const reminderMilliseconds = 60_000;
/** Once the program is stopping, a result is tried for about ten seconds. */
const lastRounds = 10;
/**
 * For how long the outcome of an update that deleted its Node is kept for the Node that registers
 * next.
 */
const carriedMilliseconds = 30 * 60_000;
/** An update that kills its process must not be repeated for ever. */
const mostDeaths = 3;
const tooLate = 'the update did not finish in time';

const systemUuidOf = ({ status }: Node): string | undefined =>
  (status?.nodeInfo as { readonly systemUUID?: string } | undefined)?.systemUUID;
const durationText = (milliseconds: number): string =>
  formatDuration(BigInt(Math.round(milliseconds)) * 1_000_000n);
const never = new AbortController().signal;

export function startUpdates(options: UpdateOptions, stop: AbortSignal) {
  const {
    client,
    lease,
    update,
    timeoutMilliseconds,
    drainPodSelector,
    clock,
    onWarning,
    isStandingBy,
  } = options;
  const life = createSignsOfLife(
    client,
    { namespace: lease.namespace, name: `${lease.name}-updates` },
    clock,
  );
  const closing = new AbortController();
  const closed = new AbortController();
  const renewing = life.renew(closed.signal, (error) =>
    onWarning(`cannot show that updates are running: ${describeError(error)}; retrying`),
  );
  const workers = new Map<string, Promise<void>>();
  /** The nodes whose call is running, or whose outcome is not recorded yet. */
  const busy = new Set<string>();
  let wantedTarget: string | undefined;
  const read = (name: string, signal = never) =>
    find<Node>(client, resources.nodes, { name }, signal);
  const patch = (name: string, body: object) =>
    client.patch<Node>(resources.nodes, { name }, { type: 'merge', body });
  const isStopping = (): boolean => stop.aborted || closing.signal.aborted;

  /**
   * Repeats a step until it succeeds. Resolves to undefined once `shouldStopRetrying` returns true.
   */
  async function persist<T>(
    name: string,
    step: () => Promise<T>,
    shouldStopRetrying: (error: unknown) => boolean,
  ): Promise<T | undefined> {
    for (let round = 0; ; round += 1) {
      try {
        return await step();
      } catch (error) {
        if (shouldStopRetrying(error)) return undefined;
        if (!isKubeError(error) || error.code !== 409) {
          onWarning(`node/${name}: ${describeError(error)}; retrying`);
        }
        await sleep(clock, Math.min(updatePollMilliseconds, 20 * 2 ** round));
      }
    }
  }

  /**
   * Waits until no other call is at work on the node. Of several replicas, the one whose patch is
   * stored makes the attempt.
   */
  async function begin(name: string): Promise<Run | undefined> {
    const look = life.watch(name, timeoutMilliseconds, stop);
    const timeOfFailures = measureSilence(clock, timeoutMilliseconds);
    /** The last attempt whose patch may have been stored, even if no answer came. */
    let sent: Run | undefined;
    let isStored = false;
    let isAnnounced = false;
    let hasWarned = false;

    async function tryOnce(): Promise<Run | 'wait' | undefined> {
      const node = await read(name, stop);
      if (node === undefined) return undefined;
      const own = sent !== undefined && orderView(node, sent).isRecorded ? sent : undefined;
      isStored ||= own !== undefined;
      if (!isDue(node)) return undefined;
      // Others count their wait from the note, and may have taken the node over before it was
      // written.
      if (own === undefined && (isAnnounced || isStandingBy())) return undefined;
      const { phase } = decodeNode(node);
      try {
        if (own !== undefined && isAnnounced) return await ifStillDue({ ...own, node });
        await (own === undefined
          ? life.prove()
          : life.announce(name, { timeout: timeoutMilliseconds, deaths: own.deaths }));
      } catch (error) {
        const isUntouched = own !== undefined || phase === 'Ready';
        if (timeOfFailures(phase) < timeoutMilliseconds || !isUntouched) throw error;
        return fail(node, `the update cannot begin: ${summarizeError(error)}`);
      }
      isAnnounced = own !== undefined;
      return isAnnounced ? tryOnce() : attempt(node);
    }

    async function attempt(node: Node): Promise<Run | 'wait' | undefined> {
      const { phase, marks } = decodeNode(node);
      // Once the Node has changed, a patch that is still on its way conflicts.
      if (node.metadata?.resourceVersion !== sent?.node.metadata?.resourceVersion) sent = undefined;
      const { isFree, silenceLimit, carried, isSameAttempt, deaths } = await look(
        marks.attempt?.started,
        phase === 'Updating',
      );
      if (silenceLimit !== undefined && !hasWarned) {
        onWarning(
          `node/${name}: the process that updates it is silent; the update is repeated after ${durationText(silenceLimit)} of silence`,
        );
      }
      hasWarned = silenceLimit !== undefined;
      if (!isFree) return 'wait';
      if (deaths >= mostDeaths) {
        await fail(node, `its process died ${deaths} times during the update`);
        life.note(name, { stopped: marks.attempt!.started });
        return undefined;
      }
      const { target } = marks.claim!;
      const isKnown =
        carried?.target === target && (isSameAttempt || isReregistered(node, carried));
      if (phase === 'Updating' && !isKnown) {
        await patch(name, drainAgainPatch(node, marks.attempt, clock.now()));
        if (deaths > 0) life.note(name, { stopped: marks.attempt.started, deaths });
        return undefined;
      }
      sent ??= {
        ...orderFor(node, clock.now()),
        node,
        target,
        known: isKnown ? carried : undefined,
        deaths,
      };
      const stored = await patch(name, attemptPatch(node, sent.attempt));
      return orderView(stored, sent).isRecorded ? tryOnce() : 'wait';
    }

    while (!isStopping()) {
      const run = await persist(name, tryOnce, isStopping);
      if (run === undefined) break;
      if (run !== 'wait') return run;
      await sleep(clock, Math.max(updatePollMilliseconds, 100 * workers.size), closing.signal);
    }
    // If its patch was stored, other replicas need not wait for a call that was never made.
    if (sent !== undefined && (isStored || isStopping())) {
      life.note(name, {
        stopped: sent.attempt.started,
        ...(sent.known && { carried: sent.known }),
      });
    }
    return undefined;
  }

  /**
   * The last look before a call. A node that has pods again, or is ready for a replaced target,
   * goes back to its drain.
   */
  async function ifStillDue(run: Run): Promise<Run | undefined> {
    if (run.known !== undefined) return run;
    if (
      run.target === wantedTarget &&
      (await isStillDrained(client, run.node, drainPodSelector, stop))
    ) {
      return run;
    }
    await patch(nameOf(run.node), drainAgainPatch(run.node, run.attempt, clock.now()));
    return undefined;
  }

  /** Fails a node without ending its attempt, so a late success still counts. */
  async function fail(node: Node, message?: string): Promise<undefined> {
    const next = transitionNode(node, 'deadline-passed', {
      now: new Date(clock.now()),
      vocabulary: readiness(node).vocabulary,
      message,
    });
    for (const { body } of next.ok ? next.patches : []) await patch(nameOf(node), body);
  }

  /**
   * Whether the Node has registered in place of one that an update deleted. The server's time holds
   * if this clock is ahead.
   */
  function isReregistered(node: Node, { host, uid, until }: Carried): boolean {
    const registered = Date.parse(node.metadata?.creationTimestamp ?? '');
    const isNew = uid !== undefined && uid !== node.metadata?.uid;
    return host === systemUuidOf(node) && (clock.now() < until || (isNew && registered < until));
  }

  async function recordTimeout(run: Run): Promise<void> {
    const node = await read(nameOf(run.node));
    if (node !== undefined && orderView(node, run).isRecorded) await fail(node);
  }

  /** Resolves to false if the Node that was updated is gone, or has lost its marks. */
  async function record(run: Run, failure: string | undefined): Promise<boolean> {
    const node = await read(nameOf(run.node));
    if (node === undefined || node.metadata?.uid !== run.node.metadata?.uid) return false;
    const { attempt: shown } = readiness(node);
    // A result would return the node to service while the replica that took over is updating it.
    if (Date.parse(shown?.started ?? '') > Date.parse(run.attempt.started)) return true;
    const body = orderView(node, run).endPatch(new Date(clock.now()), failure);
    if (body === undefined) return shown !== undefined;
    await patch(nameOf(node), body);
    return true;
  }

  /**
   * Resolves to the message of the failure, if there is one, or to `stopped` if the rollout's
   * signal has interrupted the call.
   */
  async function call(run: Run): Promise<{ readonly failure?: string | undefined } | 'stopped'> {
    if (stop.aborted) return 'stopped';
    const name = nameOf(run.node);
    const overdue = new AbortController();
    let hasEnded = false;
    let recording: Promise<void> | undefined;
    let deadline = clock.startTimer(timeoutMilliseconds, onOverdue);
    function onOverdue(): void {
      if (overdue.signal.aborted) {
        onWarning(
          `node/${name}: the update to ${run.target} ignores its signal, and no other begins until it ends`,
        );
      }
      overdue.abort(new Error(tooLate));
      const write = () => recordTimeout(run);
      recording = Promise.resolve(recording).then(() => persist(name, write, () => hasEnded));
      // A retry cannot begin while this call hangs, so it fails too.
      deadline = clock.startTimer(Math.max(timeoutMilliseconds, reminderMilliseconds), onOverdue);
    }
    try {
      await update(run.node, run.target, AbortSignal.any([stop, overdue.signal]));
      return {};
    } catch (error) {
      if (stop.aborted) return 'stopped';
      const cause = overdue.signal.aborted ? new Error(tooLate, { cause: error }) : error;
      onWarning(`node/${name}: the update to ${run.target} failed: ${describeError(cause)}`);
      return { failure: overdue.signal.aborted ? tooLate : summarizeError(error) };
    } finally {
      hasEnded = true;
      deadline.cancel();
      await recording;
    }
  }

  async function serve(name: string): Promise<void> {
    const run = await begin(name);
    if (run === undefined) return;
    const stopped = run.attempt.started;
    busy.add(name);
    const outcome = run.known ?? (await call(run));
    if (outcome === 'stopped') return life.note(name, { stopped });
    // A lost outcome would cause a second call, so keep trying through any outage.
    let roundsLeft = lastRounds;
    function shouldStopRetrying(error: unknown): boolean {
      const isHopeless = closing.signal.aborted && !mayPass(error);
      if (stop.aborted || isHopeless) roundsLeft -= 1;
      return roundsLeft < 0;
    }
    if (await persist(name, () => record(run, outcome.failure), shouldStopRetrying)) {
      return life.note(name, null);
    }
    const until = clock.now() + carriedMilliseconds;
    const { target, node } = run;
    const carried = {
      target,
      failure: outcome.failure?.slice(0, 200),
      host: systemUuidOf(node),
      uid: node.metadata?.uid,
      until,
    };
    life.note(name, { stopped, carried });
  }

  return {
    isBusy: (): boolean => busy.size > 0,
    /** Takes the target of each plan, and its nodes as hints. */
    follow(target: string, nodes: readonly Node[]): void {
      wantedTarget = target;
      for (const node of nodes) {
        const name = nameOf(node);
        if (workers.has(name) || !isDue(node)) continue;
        const forget = (): void => {
          workers.delete(name);
          busy.delete(name);
        };
        workers.set(name, serve(name).finally(forget));
      }
    },
    /** Begins no further update, and waits for those that are running. */
    async close(): Promise<void> {
      closing.abort();
      try {
        await Promise.all(workers.values());
      } finally {
        closed.abort();
        await renewing;
      }
    },
  };
}
