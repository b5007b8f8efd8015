import type { InPlacePool, Node } from '@gardener-inplace/api';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { currentNode } from '../periodic-tasks/task.js';
import { exists, readText } from '../journal/files.js';
import { monotonic } from '../monotonic.js';
import type { CommandResult, CommandRunner, Ports } from '../ports.js';
import { type Problem, ProblemError } from '../problems/problem.js';
import { type KubeletSigns, looksAtNode, needsNode, type PoolFacts } from './facts.js';
import type { Command, PoolJournal } from './journal.js';
import { wasKilled } from './run-commands.js';
import { hasDoneItsWork } from './run.js';
import { minute, buildWork } from './work.js';

export interface PoolList {
  /** An unreadable pool is here with its name and selector only. */
  readonly pools: readonly InPlacePool[];
  /** What is wrong with each unreadable pool, by name. */
  readonly unreadable: ReadonlyMap<string, string>;
}

export interface PoolPorts extends Omit<Ports, 'kubelet'> {
  readonly kubelet?: Ports['kubelet'] | undefined;
  /** Runs `upToDate`, and keeps its output apart from that of `apply`. */
  readonly questions: CommandRunner;
  readonly listPools: (from: 'cache' | 'consistent') => Promise<PoolList>;
  /** Asks the init system to reboot. */
  readonly reboot: () => Promise<void>;
  /** Whether the init system has begun to shut the host down. */
  readonly isStopping?: () => Promise<boolean>;
  /** Does the work while holding the installer's lock. Resolves to false if an installer has it. */
  readonly unlessInstalling: (work: () => Promise<void>) => Promise<boolean>;
}

export interface PoolAgent {
  readonly ports: PoolPorts;
  readonly nodeName: string;
  readonly timeouts: PoolFacts['timeouts'];
  readonly signal: AbortSignal;
}

/** State of one process. Everything that must survive a restart is in the journal. */
export interface PoolMemory {
  /** The last list, and the monotonic time until which it is used. */
  pools?: PoolList & { readonly until: number };
  /** What the next observation reads from the server instead of a cache. */
  read?: 'node' | 'all' | undefined;
  /** How the journal's command ended, if this process saw it. */
  ended?: CommandResult | undefined;
  kubelet?: KubeletSigns | undefined;
  answers: PoolFacts['answers'];
  rebootRequest?: PoolFacts['rebootRequest'];
  hasAsked?: boolean;
  askedAt?: number;
  /** When the Node was last read, on the monotonic clock. */
  readAt?: number;
  unreadSince?: PoolFacts['unreadSince'];
}

/** Reads only what the decision needs, so that a run does not depend on the API server. */
export async function observeForPools(
  journal: PoolJournal,
  memory: PoolMemory,
  agent: PoolAgent,
): Promise<PoolFacts> {
  const { ports, timeouts } = agent;
  const bootID = await ports.host.bootID();
  const read = needsNode(journal, bootID) ? await readCluster(journal, memory, agent) : undefined;
  const tried =
    read === undefined && looksAtNode(journal, bootID) ? await tryNode(ports, memory) : undefined;
  memory.unreadSince = tried?.unreadSince;
  return {
    ...(read ?? tried),
    command: journal.command && (await lookAt(journal.command, memory.ended, bootID, ports)),
    isRebootRequired: journal.run?.work.reboot === 'IfRequired' && (await isRebootRequired(ports)),
    isGoingDown:
      journal.run !== undefined && hasDoneItsWork(journal.run) && (await isGoingDown(ports)),
    answers: memory.answers,
    rebootRequest: memory.rebootRequest,
    hasAsked: memory.hasAsked,
    askedAt: memory.askedAt,
    journal,
    timeouts,
    bootID,
    monotonicNow: monotonic(ports.clock),
    now: ports.clock.now(),
  };
}

const tryNode = ({ api, clock }: PoolPorts, memory: PoolMemory): Promise<Partial<PoolFacts>> =>
  api.getNode().then(
    (node) => ({ node }),
    () => ({ unreadSince: memory.unreadSince ?? monotonic(clock) }),
  );

/** Debian and Ubuntu write the first file, and SUSE the second. */
const isRebootRequired = async ({ files }: PoolPorts): Promise<boolean> =>
  (await exists(files, '/run/reboot-required')) || exists(files, '/run/reboot-needed');

/**
 * `shutdown -k` only warns. The file goes when the shutdown begins, so it is read first.
 * @source systemd, logind-dbus.c
 */
async function isGoingDown({ files, isStopping }: PoolPorts): Promise<boolean> {
  const scheduled = await readText(files, '/run/systemd/shutdown/scheduled');
  return (
    (scheduled !== undefined && !/^MODE=dry-/m.test(scheduled)) || (await isStopping?.()) === true
  );
}

/**
 * The trace is read last and counts first: a command may end between the two reads, or leave a
 * daemon behind. One that a signal has ended is repeated, so its children have to end first.
 */
async function lookAt(
  command: Command,
  ended: CommandResult | undefined,
  bootID: string,
  { commands }: PoolPorts,
): Promise<PoolFacts['command']> {
  const isAlive = command.bootID === bootID && (await commands.isRunning(command.id));
  const result = ended ?? (await commands.traceOf?.(command.id))?.result;
  return isAlive && (result === undefined || wasKilled(result)) ? 'running' : (result ?? 'lost');
}

async function readCluster(
  { run }: PoolJournal,
  memory: PoolMemory,
  { ports, nodeName, timeouts, signal }: PoolAgent,
): Promise<Partial<PoolFacts>> {
  const { read, kubelet } = memory;
  // After a failed read the wait starts again: an outage of the API server says nothing about the
  // kubelet.
  memory.kubelet = undefined;
  const node = await (read !== undefined || run !== undefined
    ? ports.api.getNode()
    : currentNode(ports));
  memory.read = undefined;
  // An agreement that was given while the agent could not look may be old.
  if (monotonic(ports.clock) - (memory.readAt ?? 0) > minute) memory.hasAsked = false;
  memory.readAt = monotonic(ports.clock);
  if (run?.step === 'report' && run.failure === undefined) {
    memory.kubelet = await readKubelet(kubelet, ports, signal);
  }
  if (node === undefined || run !== undefined) return { node, kubelet: memory.kubelet };
  // A watch would send every status write of a pool to every node.
  if (
    read === 'all' ||
    memory.pools === undefined ||
    monotonic(ports.clock) >= memory.pools.until
  ) {
    const list = await ports.listPools(read === 'all' ? 'consistent' : 'cache');
    memory.pools = {
      ...list,
      until: monotonic(ports.clock) + Math.ceil((24 + 12 * Math.random()) * timeouts.poll),
    };
  }
  const { obeyed = [], selectedBy, request } = assignmentOf(node, memory.pools.pools);
  const problem = problemWith(node, selectedBy, obeyed, memory.pools);
  if (problem === undefined) ports.problems?.clear('pools');
  else ports.problems?.report('pools', new ProblemError(problem));
  // A pool that cannot be read may name another Kubernetes version.
  const obeyedPools = (problem?.code === 'POOL_UNREADABLE' ? [] : obeyed).map((pool) => {
    const { revision = '', isClaimed, isClaimedOnRequest } = assignmentOf(node, [pool]);
    return {
      work: buildWork(pool, revision, nodeName),
      isClaimed,
      isClaimedOnRequest,
      isPaused: pool.spec.paused === true,
      request: request?.pool === pool.metadata?.name ? request?.value : undefined,
    };
  });
  return { node, obeyedPools, isConfirmed: read === 'all' };
}

async function readKubelet(
  before: KubeletSigns | undefined,
  ports: PoolPorts,
  signal: AbortSignal,
): Promise<KubeletSigns> {
  const latest = await ports.api.getLeaseRenewal?.();
  const answer = latest === undefined ? await ports.kubelet?.check(signal) : undefined;
  const now = monotonic(ports.clock);
  const health = answer && {
    ...answer,
    since: before?.health?.healthy === answer.healthy ? before.health.since : now,
  };
  return { since: before?.since ?? now, first: before?.first ?? latest, latest, health };
}

function problemWith(
  { metadata }: Node,
  selectedBy: readonly string[],
  obeyed: readonly InPlacePool[],
  { unreadable }: PoolList,
): Problem | undefined {
  const name = selectedBy.find((each) => unreadable.has(each));
  if (name !== undefined) {
    return {
      code: 'POOL_UNREADABLE',
      place: `InPlacePool ${name}`,
      detail: unreadable.get(name)!,
      help: 'correct the pool, or upgrade the agent',
    };
  }
  const refused = selectedBy.filter((each) => !obeyed.some((pool) => pool.metadata?.name === each));
  if (refused.length === 0) return undefined;
  return {
    code: 'SEVERAL_POOLS',
    place: `Node ${metadata?.name}`,
    detail: `the InPlacePools ${refused.join(', ')} name different Kubernetes versions for this node, so it obeys none of them`,
    help: 'change their versions or selectors, or the labels of the node',
  };
}
