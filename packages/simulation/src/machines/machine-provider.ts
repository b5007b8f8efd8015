import {
  type InputOptions,
  type Machine,
  type MachineClass,
  marks,
  type Node,
  resources,
  toPlain,
} from '@gardener-inplace/api';
import { isReady } from '@gardener-inplace/api/helpers';
import {
  createInformer,
  type KubeClient,
  keyOf,
  type ReconcileResult,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { asInformers, startActor, type SimulationOptions, unlessGone } from '../actor/actor.js';
import { demandGiven, isClient, isList, isLog, isText } from '../actor/demand-given.js';

/** A physical server that the machine provider can assign to a Machine. */
export interface Server {
  /** The Node it registers; its labels tell pool and zone. */
  readonly node: Node;
  /**
   * Boots it as this node, with the labels of its machine. A server that is booted already stays as
   * it is.
   */
  boot(node: Node): Promise<void>;
  /** Shuts the server down and wipes it, so that it can be booted as a new node. */
  release(): Promise<void>;
}

/** The clusters that `startMachineProvider` connects, and the servers that it hands out. */
export interface MachineProviderOptions extends Omit<SimulationOptions, 'client'> {
  /** Client of the cluster with the Machines. */
  readonly control: KubeClient;
  /** Client of the cluster with the Nodes. May be the same. */
  readonly target: KubeClient;
  /** Namespace of the Machines and their MachineClasses. */
  readonly namespace: string;
  /**
   * The available servers. A Machine gets one whose node has the same `worker.gardener.cloud/pool`
   * label, so put that label on the machine template. If the MachineClass names a zone, the node
   * must be in it.
   */
  readonly inventory: readonly Server[];
}

/** A {@link Server} with a Node as a client provides it. */
type ServerInput = InputOptions<Server, 'node'>;

/** {@link MachineProviderOptions} with such servers. */
interface MachineProviderInput extends Omit<MachineProviderOptions, 'inventory'> {
  /**
   * The available servers. A Machine gets one whose node has the same `worker.gardener.cloud/pool`
   * label, so put that label on the machine template. If the MachineClass names a zone, the node
   * must be in it.
   */
  readonly inventory: readonly ServerInput[];
}

/**
 * Stands in for the provider's half of machine-controller-manager: gives every Machine a server of
 * its pool and zone, reports it running once its node is ready, and takes the server back when the
 * Machine goes. Machines that are being updated in place are left alone.
 *
 * Each Machine's MachineClass must exist. It logs a warning if it finds no server for a Machine. It
 * sets no finalizer, so add one to test slow deletions.
 *
 * @example
 * startMachineProvider({ control, target, log, namespace: 'shoot--dev--demo', inventory }, signal);
 */
export function startMachineProvider(
  options: MachineProviderInput,
  signal: AbortSignal,
): {
  /** Resolves when the signal has aborted and all work has ended. */
  readonly stopped: Promise<void>;
} {
  demandGiven(
    'startMachineProvider',
    options,
    { control: isClient, target: isClient, log: isLog, namespace: isText, inventory: isList },
    signal,
  );
  const { control, target, namespace, inventory, log, clock = systemClock } = options;
  const machines = createInformer<Machine>(control, resources.machines, { namespace });
  const nodes = createInformer<Node>(target, resources.nodes, {
    indexers: { machine: (node) => [keyOnNode(node) ?? ''] },
  });
  const servers = new Map(inventory.map((server) => [server.node.metadata?.name, server]));
  const serverNamed = (name: string | undefined): ServerInput | undefined => servers.get(name);
  /**
   * Server of each Machine, by its key. Filled from what Machines and Nodes say, so a fresh process
   * hands out none a second time.
   */
  const taken = new Map<string, ServerInput>();
  const remember = (machine: Machine): void => {
    const server = serverNamed(machine.metadata?.labels?.[marks.machineNode]);
    if (server !== undefined) taken.set(keyOf(machine), server);
  };
  const keyOnNode = ({ metadata }: Node): string | undefined => {
    const machineName = metadata?.labels?.[marks.nodeMachineName];
    return machineName === undefined ? undefined : `${namespace}/${machineName}`;
  };
  /** The server whose Node stands for a machine already, from before this process. */
  const serverOf = (key: string): ServerInput | undefined =>
    taken.get(key) ?? serverNamed(nodes.byIndex('machine', key)[0]?.metadata?.name);

  const reconcile = async (key: string, abort: AbortSignal): Promise<ReconcileResult> => {
    const machine = machines.get(key);
    if (machine === undefined) return freeServer(key);
    const nodeName = machine.metadata?.labels?.[marks.machineNode];
    if (nodeName === undefined) return provision(key, machine, abort);
    const phase = machine.status?.currentStatus?.phase ?? '';
    const node = nodes.get(nodeName);
    if (isReady(node) && (phase === '' || phase === 'Pending' || phase === 'Unknown')) {
      await report(machine, 'Running', abort);
    }
    if (!isReady(node) && phase === 'Running') await report(machine, 'Unknown', abort);
  };

  /** The last warning about each Machine, so that retries don't repeat it. */
  const warned = new Map<string, string>();
  const wait = (key: string, warning: string): ReconcileResult => {
    if (warned.get(key) !== warning) log.warn({ machine: key }, warning);
    warned.set(key, warning);
    return { againAfterMilliseconds: 500 };
  };

  const provision = async (
    key: string,
    machine: Machine,
    abort: AbortSignal,
  ): Promise<ReconcileResult> => {
    const className = machine.spec.class.name ?? '';
    const machineClass = await unlessGone(
      control.get<MachineClass>(
        resources.machineClasses,
        { namespace, name: className },
        { signal: abort },
      ),
    );
    if (machineClass === undefined) {
      return wait(
        key,
        `MachineClass ${namespace}/${className} not found; create it, or correct spec.class.name in the machine template`,
      );
    }
    const inUse = new Set(taken.values());
    const isFree = (candidate: ServerInput): boolean =>
      !inUse.has(candidate) && nodes.get(candidate.node.metadata?.name ?? '') === undefined;
    const server =
      serverOf(key) ??
      inventory.find(
        (candidate) => isMeantFor(candidate, machine, zoneOf(machineClass)) && isFree(candidate),
      );
    if (server === undefined) return wait(key, noServerFor(machine, zoneOf(machineClass)));
    taken.set(key, server);
    await server.boot(withMachine(toPlain<Node>(server.node), machine));
    const name = server.node.metadata?.name ?? '';
    const body = { metadata: { labels: { [marks.machineNode]: name } } };
    await unlessGone(
      control.patch(
        resources.machines,
        { namespace, name: machine.metadata?.name ?? '' },
        { type: 'merge', body },
        { signal: abort },
      ),
    );
  };

  const report = async (
    machine: Machine,
    phase: 'Running' | 'Unknown',
    abort: AbortSignal,
  ): Promise<void> => {
    const body = {
      metadata: { resourceVersion: machine.metadata?.resourceVersion },
      status: { currentStatus: { phase, lastUpdateTime: new Date(clock.now()).toISOString() } },
    };
    await unlessGone(
      control.patch(
        resources.machines,
        { namespace, name: machine.metadata?.name ?? '' },
        { type: 'merge', body },
        { signal: abort, subresource: 'status' },
      ),
    );
  };

  const freeServer = async (key: string): Promise<void> => {
    warned.delete(key);
    const server = serverOf(key);
    if (server === undefined) return;
    taken.set(key, server);
    await server.release();
    await unlessGone(target.delete(resources.nodes, { name: server.node.metadata?.name ?? '' }));
    taken.delete(key);
  };

  const actor = startActor(
    { name: 'machine-provider', informers: asInformers(machines, nodes), reconcile, log, clock },
    signal,
  );
  const wake = (machine: Machine): void => {
    remember(machine);
    actor.wake(keyOf(machine));
  };
  machines.onChange({ added: wake, updated: wake, deleted: wake });
  const wakeOwner = (node: Node): void => {
    const key = keyOnNode(node);
    if (key !== undefined && serverNamed(node.metadata?.name) !== undefined) actor.wake(key);
  };
  nodes.onChange({ added: wakeOwner, updated: wakeOwner });
  return { stopped: actor.stopped };
}

/** A class without a node template still names the zone in the provider's section. */
const zoneOf = ({ nodeTemplate, providerSpec }: MachineClass): string =>
  nodeTemplate?.zone ?? (providerSpec as { readonly zone?: string } | undefined)?.zone ?? '';

function noServerFor({ metadata }: Machine, zone: string): string {
  const pool = metadata?.labels?.[marks.pool];
  if (pool === undefined) {
    return `No free server for machine: it has no label ${marks.pool}; add it to spec.template.metadata.labels of the MachineDeployment`;
  }
  const labels = `${marks.pool}=${pool}${zone === '' ? '' : ` and ${marks.zone}=${zone}`}`;
  return `No free server for machine; add one to the inventory whose node is labelled ${labels}`;
}

function isMeantFor({ node }: ServerInput, machine: Machine, zone: string): boolean {
  const labels = node.metadata?.labels ?? {};
  return (
    labels[marks.pool] === machine.metadata?.labels?.[marks.pool] &&
    (zone === '' || labels[marks.zone] === zone)
  );
}

/**
 * Labels, annotations and taints that the machine's node template asks for, and the machine's name.
 */
function withMachine({ metadata, spec, ...node }: Node, machine: Machine): Node {
  const template = machine.spec.nodeTemplate;
  const taints = [...(spec?.taints ?? []), ...(template?.spec?.taints ?? [])];
  return {
    ...node,
    metadata: {
      ...metadata,
      labels: {
        ...metadata?.labels,
        ...template?.metadata?.labels,
        [marks.nodeMachineName]: machine.metadata?.name ?? '',
      },
      annotations: { ...metadata?.annotations, ...template?.metadata?.annotations },
    },
    spec: { ...spec, ...(taints.length === 0 ? {} : { taints }) },
  };
}
