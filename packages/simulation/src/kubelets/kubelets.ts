import {
  type Input,
  type Node,
  type Pod,
  resources,
  type Taint,
  toPlain,
} from '@gardener-inplace/api';
import { createInformer, type ReconcileResult, systemClock } from '@gardener-inplace/kube-runtime';
import {
  type Actor,
  asInformers,
  startActor,
  type SimulationOptions,
  unlessGone,
  unlessThere,
  waking,
} from '../actor/actor.js';
import type { Host, HostFacts } from './host.js';
import { type LeaseTimes, renewLeases, usualLeaseTimes } from './leases.js';
import { nodeStatus, nodeTaints, registration } from './node-status.js';
import { createFirstSeenTimes, runPods, type FirstSeenTimes } from './run-pods.js';
import { demandGiven, isClient, isLog } from '../actor/demand-given.js';

/** How fast the kubelets of `startKubelets` run pods, and how a host that is down gets noticed. */
export interface KubeletsOptions extends SimulationOptions {
  /** How long a pod takes to start. Default: 100. */
  readonly podStartMilliseconds?: number;
  /** How long a pod takes to terminate. Default: 100. */
  readonly podStopMilliseconds?: number;
  /** Maximum number of nodes processed at the same time. Default: 8. */
  readonly concurrency?: number;
  /**
   * Whether a Node becomes not ready as soon as its host goes down. With `false`,
   * `startNodeLifecycle` does that when the Lease expires. Default: true.
   */
  readonly tellsDown?: boolean;
  /**
   * Renewal interval and duration of the node Leases, or `none`. Default: every 10 s, valid for 40
   * s.
   */
  readonly leases?: LeaseTimes | 'none';
}

/** Kubelets of many nodes over one pair of watches. */
export interface Kubelets {
  /**
   * Registers a node (as a machine's first boot does) and from then on reports its status and runs
   * its pods.
   */
  join(node: Node, host: Host): void;
  /** Looks at the host again now: it rebooted, or its kubelet was restarted. */
  restart(nodeName: string): void;
  /** Stops simulating a node whose machine was removed. */
  leave(nodeName: string): void;
  /** Resolves when the signal has aborted and all work has ended. */
  readonly stopped: Promise<void>;
}

/** {@link Kubelets} that also take a Node as a client provides it. */
type StartedKubelets = Kubelets & {
  /**
   * Registers a node (as a machine's first boot does) and from then on reports its status and runs
   * its pods.
   */
  join(node: Input<Node>, host: Host): void;
};

interface Seat {
  readonly manifest: Node;
  readonly host: Host;
  readonly firstSeenTimes: FirstSeenTimes;
  readonly unhook: (() => void) | undefined;
  hasRegistered: boolean;
  /** The host's taints as last seen on the Node, so that they can be removed again. */
  taints: readonly Taint[];
  /** The features that it has declared, if the server did not store them. */
  dropped?: readonly string[] | undefined;
}

/**
 * Starts the simulated kubelets. Add nodes with `join`. A Node that is deleted registers again once
 * its host is up.
 * @example
 * startKubelets({ client, log }, signal).join(
 *   node,
 *   memoryHost({ osImage: 'Garden Linux 1592.1.0', kubeletVersion: '1.35.4' }),
 * );
 */
export function startKubelets(options: KubeletsOptions, signal: AbortSignal): StartedKubelets {
  demandGiven('startKubelets', options, { client: isClient, log: isLog }, signal, [
    'podStartMilliseconds',
    'podStopMilliseconds',
    'concurrency',
    'tellsDown',
    'leases',
  ]);
  const {
    client,
    log,
    clock = systemClock,
    podStartMilliseconds = 100,
    podStopMilliseconds = 100,
    concurrency = 8,
  } = options;
  const { tellsDown = true, leases = usualLeaseTimes } = options;
  const nodes = createInformer<Node>(client, resources.nodes);
  const pods = createInformer<Pod>(client, resources.pods, {
    indexers: { node: (pod) => [pod.spec?.nodeName ?? ''] },
  });
  const seats = new Map<string, Seat>();
  let hasWarned = false;

  const reconcile = async (name: string, abort: AbortSignal): Promise<ReconcileResult> => {
    const seat = seats.get(name);
    if (seat === undefined) return;
    const hasLeft = (): boolean => seats.get(name) !== seat;
    const facts = await seat.host.facts();
    if (hasLeft()) return;
    if (seat.hasRegistered && !facts.isUp && nodes.get(name) === undefined) return;
    const node = nodes.get(name) ?? (await register(seat, facts, abort));
    if (hasLeft()) return;
    if (node === undefined) return { againAfterMilliseconds: 50 };
    seat.hasRegistered = true;
    const reported = await report(seat, node, facts, abort);
    const taints =
      facts.isUp && !hasLeft() ? nodeTaints(reported, facts.taints ?? [], seat.taints) : undefined;
    if (taints !== undefined) {
      const body = {
        metadata: { resourceVersion: reported.metadata?.resourceVersion },
        spec: { taints },
      };
      await client.patch(resources.nodes, { name }, { type: 'merge', body }, { signal: abort });
    }
    if (!facts.isUp || hasLeft()) return;
    seat.taints = facts.taints ?? [];
    const { firstSeenTimes } = seat;
    return runPods(
      {
        client,
        pods: pods.byIndex('node', name),
        facts,
        podStartMilliseconds,
        podStopMilliseconds,
        now: clock.now(),
        firstSeenTimes,
      },
      abort,
    );
  };

  /**
   * An API server without declared features drops them. They then count as reported, as for a real
   * kubelet.
   */
  const report = async (
    seat: Seat,
    node: Node,
    facts: HostFacts,
    abort: AbortSignal,
  ): Promise<Node> => {
    const known =
      seat.dropped === undefined
        ? node
        : { ...node, status: { declaredFeatures: seat.dropped, ...node.status } };
    const status = nodeStatus(known, seat.manifest, facts, {
      now: new Date(clock.now()).toISOString(),
      tellsDown,
    });
    if (status === undefined) return node;
    const name = node.metadata?.name ?? '';
    const patch = { type: 'strategic', body: { status } } as const;
    const stored = await client.patch<Node>(resources.nodes, { name }, patch, {
      signal: abort,
      subresource: 'status',
    });
    const isDropped =
      Boolean(status.declaredFeatures?.length) && stored.status?.declaredFeatures === undefined;
    if (isDropped && !hasWarned) {
      log.warn(
        { node: name },
        'The API server does not store declared features, so no node shows any',
      );
    }
    hasWarned ||= isDropped;
    seat.dropped = isDropped ? status.declaredFeatures : undefined;
    return stored;
  };

  /** Creates the Node. A machine that left meanwhile takes it along, or it would stand forever. */
  const register = async (
    seat: Seat,
    facts: HostFacts,
    abort: AbortSignal,
  ): Promise<Node | undefined> => {
    const node = await unlessThere(
      client.create<Node>(resources.nodes, registration(seat.manifest, facts), { signal: abort }),
    );
    const { name = '', uid } = node?.metadata ?? {};
    if (node !== undefined && seats.get(name) !== seat) {
      await unlessGone(
        client.delete(resources.nodes, { name }, { signal: abort, preconditions: { uid } }),
      );
    }
    return node;
  };

  const actor: Actor = startActor(
    { name: 'kubelets', informers: asInformers(nodes, pods), reconcile, log, clock, concurrency },
    signal,
  );
  const isUp = async (name: string): Promise<boolean> =>
    (await seats.get(name)?.host.facts())?.isUp === true && nodes.get(name) !== undefined;
  const renewing =
    leases === 'none'
      ? undefined
      : renewLeases(
          {
            client,
            log,
            clock,
            times: leases,
            concurrency,
            names: () => [...seats.keys()],
            isUp,
            node: nodes.get,
          },
          signal,
        );
  const isOurs = (name: string | undefined): string | undefined =>
    name !== undefined && seats.has(name) ? name : undefined;
  nodes.onChange(waking((node: Node) => isOurs(node.metadata?.name), actor.wake));
  pods.onChange(waking((pod: Pod) => isOurs(pod.spec?.nodeName), actor.wake));
  return {
    join: (node, host) => {
      const manifest = toPlain<Node>(node);
      const name = manifest.metadata?.name ?? '';
      seats.get(name)?.unhook?.();
      const unhook = host.onChange?.(() => actor.wake(name));
      seats.set(name, {
        manifest,
        host,
        firstSeenTimes: createFirstSeenTimes(),
        unhook,
        hasRegistered: false,
        taints: [],
      });
      actor.wake(name);
    },
    restart: actor.wake,
    leave: (name) => {
      seats.get(name)?.unhook?.();
      seats.delete(name);
    },
    stopped: Promise.all([actor.stopped, renewing]).then(() =>
      seats.forEach(({ unhook }) => unhook?.()),
    ),
  };
}
