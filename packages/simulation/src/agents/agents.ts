import { type Node, resources } from '@gardener-inplace/api';
import { createInformer, type ReconcileResult, systemClock } from '@gardener-inplace/kube-runtime';
import { attemptPatch, readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import {
  asInformers,
  startActor,
  type SimulationOptions,
  unlessGone,
  waking,
} from '../actor/actor.js';
import { createStager, type SimulatedStaging } from './staging.js';
import type { HostFacts, MemoryHost, Reboot } from '../kubelets/host.js';
import { demandGiven, isClient, isFunction, isLog } from '../actor/demand-given.js';

/** The hosts that `startAgents` updates, and what an update does to them. */
export interface AgentsOptions extends SimulationOptions {
  /** Returns the host of a node. A node without one has no agent. */
  readonly hosts: (node: string) => MemoryHost | undefined;
  /**
   * Returns the host's state after the update, or the reason why the update fails. `later` is for a
   * fault that takes time to show. A host that is down reports nothing.
   */
  readonly update: (
    node: Node,
  ) => (Partial<Omit<HostFacts, 'bootID'>> & Pick<Reboot, 'later'>) | { readonly failure: string };
  /**
   * Returns what the node's agent stages before the drain, or undefined if no config is held back.
   * It is asked at the start and whenever the Node changes. Default: the agents report nothing
   * about staging, like Gardener's.
   */
  readonly staging?: (node: Node) => SimulatedStaging | undefined;
  /** Duration of the reboot. Default: 60,000. */
  readonly rebootMilliseconds?: number;
  /** Maximum number of nodes processed at the same time. Default: 8. */
  readonly concurrency?: number;
}

/**
 * Simulates the agents of many nodes. When a node is ready for its update, the agent records the
 * attempt, reboots the host and reports the result. Use it for fleets that are too large for real
 * agents.
 *
 * @example
 * const update = () => ({ osImage: 'Garden Linux 1592.4.0' });
 * startAgents({ client, log, hosts: (name) => hosts.get(name), update }, signal);
 */
export function startAgents(
  options: AgentsOptions,
  signal: AbortSignal,
): {
  /** Resolves when the signal has aborted and all work has ended. */
  readonly stopped: Promise<void>;
} {
  demandGiven(
    'startAgents',
    options,
    { client: isClient, log: isLog, hosts: isFunction, update: isFunction },
    signal,
    ['staging', 'rebootMilliseconds', 'concurrency'],
  );
  const {
    client,
    log,
    clock = systemClock,
    hosts,
    update,
    rebootMilliseconds = 60_000,
    concurrency = 8,
  } = options;
  const nodes = createInformer<Node>(client, resources.nodes);
  /** The claims of the nodes whose machine is rebooting, by node name. */
  const rebooting = new Map<string, string>();
  const stage = createStager(clock);
  const time = (): string => new Date(clock.now()).toISOString();

  const reconcile = async (name: string, abort: AbortSignal): Promise<ReconcileResult> => {
    const node = nodes.get(name);
    const host = hosts(name);
    if (node === undefined || host === undefined || rebooting.has(name)) return;
    const { ready, result, vocabulary, target, claim = '', attempt } = readiness(node);
    if (!ready && options.staging !== undefined && (await host.facts()).isUp) {
      const { body, againAfterMilliseconds } = stage(node, options.staging(node));
      if (body !== undefined) await patch(name, body, abort);
      return againAfterMilliseconds === undefined ? undefined : { againAfterMilliseconds };
    }
    if (!ready || result !== undefined) return;
    const wanted = update(node);
    const { bootID, isUp } = await host.facts();
    if (!isUp) return;
    const isBegun =
      attempt !== undefined && attempt.ended === undefined && attempt.target === target;
    if (!isBegun) {
      const begun = { ...(target === undefined ? {} : { target }), bootID, started: time() };
      await patch(name, attemptPatch(node, begun), abort);
      return { againAfterMilliseconds: 1 };
    }
    const ended = { ...attempt, ended: time() };
    if ('failure' in wanted) {
      const message = wanted.failure;
      return patch(
        name,
        resultPatch(node, vocabulary, { result: 'failed', attempt: ended, message }),
        abort,
      );
    }
    if (attempt.bootID !== bootID) {
      return patch(
        name,
        resultPatch(node, vocabulary, { result: 'successful', attempt: ended }),
        abort,
      );
    }
    rebooting.set(name, claim);
    const { later, ...facts } = wanted;
    void host
      .reboot({ milliseconds: rebootMilliseconds, facts, ...(later && { later }), clock, signal })
      .then(() => {
        rebooting.delete(name);
        actor.wake(name);
      });
  };

  const patch = async (name: string, body: object, abort: AbortSignal): Promise<void> => {
    await unlessGone(
      client.patch(resources.nodes, { name }, { type: 'merge', body }, { signal: abort }),
    );
  };

  const actor = startActor(
    { name: 'agents', informers: asInformers(nodes), reconcile, log, clock, concurrency },
    signal,
  );
  nodes.onChange(waking((node: Node) => node.metadata?.name, actor.wake));
  return { stopped: actor.stopped };
}
