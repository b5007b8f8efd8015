import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { hostReportOf, readiness, stagingOf } from '@gardener-inplace/node-state/agent';
import { readPools } from '../../../node-agent/src/adapters/pool-list.js';
import { createMemoryNode } from '../../src/memory/memory-node.js';
import type { PoolPorts } from '../../src/pools/observe.js';
import { runPoolAgent } from '../../src/pools/pool-agent.js';
import type { CommandResult } from '../../src/ports.js';
import { createProblemList } from '../../src/problems/problem-list.js';
import { drained, plain } from './fixture.js';

export type Host = ReturnType<typeof createHost>;
export type Behaviour = Partial<
  Record<'ask' | 'prepare' | 'apply' | 'reboot', (host: Host) => Partial<CommandResult> | void>
>;

/** A host in memory. By default `apply` or a reboot brings it up to date. */
export function createHost(first: InPlacePool, behaviour: Behaviour = {}) {
  const state = {
    pools: [first] as object[],
    cached: undefined as object[] | undefined,
    isCurrent: false,
    isAway: false,
    isInstalling: false,
    hasChildren: false,
    isStopping: false,
    /** Kills the agent before its effect with this number. */
    killedAt: 0,
    /** The kubelet's Lease and health endpoint. The latter is no port if it is undefined. */
    renewal: (): string | undefined => undefined,
    isHealthy: (() => true) as (() => boolean) | undefined,
    /** When the monotonic clock was 0. */
    bootedAt: 0,
  };
  const done: string[] = [];
  const effects: string[] = [];
  let process = new AbortController();
  let boots = 1;
  const usual: Behaviour = {
    ask: () => ({ exitCode: state.isCurrent ? 0 : 1 }),
    apply: () => {
      state.isCurrent = true;
    },
    reboot: () => {
      state.isCurrent = true;
      host.boot();
    },
  };
  const perform = (name: keyof Behaviour): CommandResult => {
    if (name !== 'ask') done.push(name);
    const result = { exitCode: 0, output: '', ...(behaviour[name] ?? usual[name])?.(host) };
    process.signal.throwIfAborted();
    return result;
  };
  const memory = createMemoryNode({
    node: plain,
    // The stored pools run scripts of these names through a shell.
    command: ({ command, args }) =>
      perform((command === 'sh' ? /(\w+)"$/.exec(args[1]!)![1] : command) as keyof Behaviour),
    beforeEffect: (effect) => {
      process.signal.throwIfAborted();
      if (effects.push(effect) === state.killedAt) process.abort();
      process.signal.throwIfAborted();
    },
  });
  const online =
    <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> =>
      state.isAway ? Promise.reject(new Error('the API server is away')) : call(...args);
  const { api, clock, commands } = memory.ports;
  const problems = createProblemList(clock, () => undefined);
  const ports: PoolPorts = {
    ...memory.ports,
    problems,
    api: {
      ...api,
      getNode: online(api.getNode),
      patchNode: online(api.patchNode),
      getLeaseRenewal: online(async () => state.renewal()),
    },
    commands: { ...commands, isRunning: async () => state.hasChildren },
    questions: commands,
    listPools: online(async (from) => readPools((from === 'cache' && state.cached) || state.pools)),
    reboot: async () => {
      const { exitCode, output } = perform('reboot');
      if (exitCode !== 0) throw new Error(output);
    },
    isStopping: async () => state.isStopping,
    unlessInstalling: async (work) => !state.isInstalling && work().then(() => true),
  };
  const node = (): Node => memory.node()!;
  const host = {
    state,
    memory,
    ports,
    problems,
    /** Everything that changed the host, in order. */
    done,
    node,
    effects,
    patches: () => effects.filter((effect) => effect === 'patch node').length,
    report: () => hostReportOf(node()),
    staging: () => stagingOf(node()).report,
    /** `successful`, or the failure's message. */
    result: () =>
      node().metadata?.annotations?.[marks.updateFailureMessage] ?? readiness(node()).result,
    change: (change: (node: Node) => Node) => memory.setNode((now) => change(now!)),
    drain: (one = first, round?: string) =>
      memory.setNode((now) => drained(now!, one, memory.now(), round)),
    boot: (): void => {
      boots += 1;
      memory.reboot(`boot-${boots}`);
      process.abort();
    },
    /**
     * Starts an agent, again after each boot, and stops it when the time is over. `meanwhile` is
     * called at each of its pauses.
     */
    pass: async (minutes: number, meanwhile?: () => void): Promise<void> => {
      const end = memory.now() + minutes * 60_000;
      const sleep = (milliseconds: number, signal: AbortSignal): Promise<void> => {
        meanwhile?.();
        if (memory.now() >= end) process.abort();
        return clock.sleep(milliseconds, signal);
      };
      while (memory.now() < end) {
        process = new AbortController();
        const timeouts = { poll: 1000, reboot: 120_000 };
        const monotonic = (): number => Math.floor(memory.now() - state.bootedAt);
        const kubelet = state.isHealthy && {
          check: async () => ({ healthy: state.isHealthy!(), detail: 'no answer' }),
        };
        await runPoolAgent({
          ports: { ...ports, kubelet, clock: { ...clock, sleep, monotonic } },
          nodeName: 'node-1',
          timeouts,
          signal: process.signal,
        });
      }
      process = new AbortController();
    },
  };
  return host;
}
