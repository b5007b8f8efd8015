import { mkdtempSync } from 'node:fs';
import { copyFile, mkdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  copyLogs,
  createMachine,
  createPrograms,
  type createUndo,
  type Machine,
  type MachineAgent,
  machinePrograms,
  ownAgent,
  type Program,
  type Programs,
  startHealth,
} from '@gardener-inplace-tests/cluster';
import { logFolder } from '@gardener-inplace-tests/cluster/control-plane';
import { createKubeClient, createLogger, type KubeClient } from '@gardener-inplace/kube-runtime';
import { startKubelets, startScheduler, startWorkloads } from '@gardener-inplace/simulation';
import { createLeaders, type Leader, type Leaders, startOriginal } from '../programs/leaders.js';
import { originalAgent } from '../programs/original-agent.js';
import type { Originals } from '../programs/originals.js';
import { standIn } from '../programs/stand-in.js';
import { type Clusters, startClusters } from './clusters.js';
import { followMachineFolder } from './machine-folder.js';
import type { Example } from './example.js';
import { admitReadyNodes } from './ready-nodes.js';

/**
 * A Shoot's control plane and nodes, with Gardener's own components where a scene asks for them.
 */
export interface Landscape {
  readonly clusters: Clusters;
  readonly leaders: Leaders;
  readonly programs: Programs;
  /** Logs, kubeconfigs and the machines' files. */
  readonly directory: string;
  /** A kubeconfig file of a user of that name, who may do everything. */
  access(program: string, side: 'control' | 'target'): Promise<string>;
  /** A client for a simulated component. */
  actorOn(side: 'control' | 'target'): Promise<KubeClient>;
  /**
   * Starts Gardener's machine controller, which boots the machines. The CRDs for machines must be
   * installed.
   */
  startMachineController(): Promise<Program>;
  /** Names of the machines that run, whether or not a Machine stands for them. */
  runningMachines(): readonly string[];
  /** Names of all machines that were ever booted. */
  bootedMachines(): readonly string[];
  /** Which agents start from now on: on new machines, and on others when they start anew. */
  useAgents(whose: Leader): void;
  /** Which agent was started last on that machine. */
  agentOn(node: string): Leader | undefined;
  /** Stops the agents on all machines, as systemd would, and starts these. */
  exchangeAgents(whose: Leader): Promise<void>;
}

export interface LandscapeOptions {
  readonly example: Pick<Example, 'namespaces' | 'kubernetesVersion'>;
  readonly originals: Originals;
  readonly agents: Leader;
  readonly undo: ReturnType<typeof createUndo>;
  readonly keep: boolean;
}

/**
 * Starts both clusters, the data centre and the simulated parts of Kubernetes. Nothing of Gardener
 * runs yet.
 */
export async function startLandscape({
  example,
  originals,
  agents,
  undo,
  keep,
}: LandscapeOptions): Promise<Landscape> {
  const directory = mkdtempSync(join(tmpdir(), 'interop-'));
  await undo.add(() =>
    keep ? undefined : rm(directory, { recursive: true, force: true, maxRetries: 5 }),
  );
  const logs = logFolder();
  await undo.add(() => copyLogs(directory, logs));
  const clusters = await startClusters(example.namespaces);
  await undo.add(() => clusters.stop());
  if (keep) await undo.add(() => keepAuditLogs(clusters, directory));
  const written = new Map<string, Promise<string>>();
  const access = (program: string, side: 'control' | 'target'): Promise<string> => {
    const file = join(directory, `${program}-${side}.kubeconfig`);
    const write = async (): Promise<string> => {
      const identity = { user: program, groups: ['system:masters'] };
      await writeFile(file, await clusters[side].controlPlane.kubeconfigFor(identity), {
        mode: 0o600,
      });
      return file;
    };
    // Written once: somebody may be reading it.
    const writing = written.get(file) ?? write();
    written.set(file, writing);
    return writing;
  };
  const actorOn = async (side: 'control' | 'target') => {
    const kubeconfig = await clusters[side].controlPlane.kubeconfigFor({
      user: 'simulation',
      groups: ['system:masters'],
    });
    const client = await createKubeClient({
      kubeconfig,
      userAgent: 'simulation/1',
      maximumRequestsInFlight: 50,
    });
    await undo.add(() => client.close());
    return client;
  };
  const targetActor = await actorOn('target');
  const log = createLogger({ level: 'error', fields: { component: 'interop' } });
  const onFailure = (error: unknown): void => log.error({ err: error }, 'Machine failed');
  const programs = createPrograms();
  await undo.add(() => programs.stop());

  const machines = new Map<string, Machine>();
  const health = await startHealth((node) => machines.get(node)?.isHealthy() === true);
  await undo.add(() => health.stop());
  const agent = await agentsOf({ example, originals, clusters, healthURL: health.url });
  let whose = agents;
  const started = new Map<string, Leader>();
  const prepare: MachineAgent['prepare'] = (place) => {
    started.set(place.node.metadata?.name ?? '', whose);
    return agent[whose].prepare(place);
  };
  const stopping = new AbortController();
  const { signal } = stopping;
  const kubelets = startKubelets({ client: targetActor, log }, signal);
  const actors: { readonly stopped: Promise<void> }[] = [kubelets];
  await undo.add(async () => {
    stopping.abort();
    await Promise.all(actors.map(({ stopped }) => stopped));
  });
  const folder = join(directory, 'data-centre');
  await mkdir(folder);
  const dataCentre = followMachineFolder({
    folder,
    machines,
    onFailure,
    create: (node, osVersion) =>
      createMachine({
        node,
        osVersion,
        root: join(directory, 'machines', node.metadata?.name ?? ''),
        agent: { prepare },
        kubelets,
        programs,
        onFailure,
      }),
  });
  await undo.add(() => dataCentre.stop());

  const leadersOptions = { programs, directory, access, originals };
  const features = { version: example.kubernetesVersion };
  actors.push(
    startScheduler({ client: targetActor, log, features }, signal),
    startWorkloads({ client: targetActor, log }, signal),
    admitReadyNodes(targetActor, signal),
  );
  const leaders = createLeaders(leadersOptions);
  const exchangeAgents = async (next: Leader): Promise<void> => {
    whose = next;
    await Promise.all([...machines.values()].map((machine) => machine.restartAgent()));
  };
  return {
    clusters,
    leaders,
    programs,
    directory,
    access,
    actorOn,
    startMachineController: () =>
      startOriginal('machine-controller', leadersOptions, [`--machines=${folder}`]),
    runningMachines: () => [...machines.keys()],
    bootedMachines: () => [...started.keys()],
    exchangeAgents,
    agentOn: (node) => started.get(node),
    useAgents: (next) => {
      whose = next;
    },
  };
}

/** Who wrote what, in order: the first thing to read after a failure. */
const keepAuditLogs = ({ control, target }: Clusters, directory: string): Promise<unknown> =>
  Promise.all(
    Object.entries({ control, target }).map(([side, { controlPlane }]) =>
      copyFile(join(controlPlane.folder ?? '', 'audit.log'), join(directory, `${side}.audit.log`)),
    ),
  );

interface AgentsOptions extends Pick<LandscapeOptions, 'example' | 'originals'> {
  readonly clusters: Clusters;
  readonly healthURL: (node: string) => string;
}

async function agentsOf({
  example,
  originals,
  clusters,
  healthURL,
}: AgentsOptions): Promise<Readonly<Record<Leader, MachineAgent>>> {
  const systemctl = join(machinePrograms, 'systemctl');
  const kubeconfig = await clusters.target.controlPlane.kubeconfigFor({
    user: 'node-agent',
    groups: ['system:masters'],
  });
  const shared = { systemctl, containerd: standIn('containerd'), healthURL };
  const { kubernetesVersion } = example;
  return {
    ours: ownAgent({ ...shared, ground: { kubeconfig: () => kubeconfig } }),
    original: {
      prepare: (place) =>
        originalAgent({
          ...shared,
          kubeconfig,
          file: originals('node-agent'),
          kubernetesVersion,
        }).prepare(place),
    },
  };
}
