import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { programOf, technicalID } from '@gardener-inplace-tests/cluster';
import {
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  resources,
  type Secret,
  type Worker,
} from '@gardener-inplace/api';
import type { Check } from '../../checks/check.js';
import { eventually, type Finding, happens, unless } from '../../checks/eventually.js';
import { commandCheck } from '../../interop/scenes/command-line.js';
import { outputOf } from '../cluster/garden.js';
import { projectNamespace } from '../cluster/project.js';
import { images, kubernetes, type Pool, shootName, type Wishes } from './manifest.js';
import type { Stage } from './stage.js';
import { nodesOf, type Report } from './state.js';

/** One write to the Shoot, and how it must end. */
export interface Step {
  readonly title: string;
  /** Changes the manifest, which is then applied. */
  readonly edit: (wishes: Wishes) => Wishes;
  /**
   * What Gardener itself changes in the Shoot. The owner copies it into the manifest afterwards.
   */
  readonly follow?: (wishes: Wishes) => Wishes;
  /** Prepares the machines before the write. */
  readonly before?: (stage: Stage) => Promise<void>;
  /** What a user does after the write. */
  readonly after?: (stage: Stage) => AsyncIterable<Check>;
  /**
   * The report of a step that does not end at rest. Otherwise the Shoot succeeds, and its nodes
   * fulfil the manifest.
   */
  readonly stopsAt?: Report;
  /** How many machines it boots. Default: 0. */
  readonly boots?: number;
}

const timeoutSeconds = 300;

export const withPool =
  (name: string, change: Partial<Pool>) =>
  (wishes: Wishes): Wishes => {
    const pool = wishes.pools[name] ?? {
      size: 1,
      zones: ['rack-a'],
      image: images.first,
      kubernetes: wishes.kubernetes,
    };
    return { ...wishes, pools: { ...wishes.pools, [name]: { ...pool, ...change } } };
  };

const withImage = (image: string) => (wishes: Wishes) =>
  withPool('gpu', { image })(withPool('workers', { image })(wishes));

/** Runs the plugin with the only kubeconfig that a Shoot's owner has for nodes. */
async function inplace({ landscape }: Stage, ...words: readonly string[]): Promise<Check> {
  const kubeconfig = await landscape.access('owner', 'target');
  const { code, output } = await landscape.programs.run(programOf('cli'), [
    ...words,
    '--yes',
    '--kubeconfig',
    kubeconfig,
  ]);
  return {
    title: `kubectl inplace ${words.join(' ')}`,
    problems: unless(code === 0, `exit code ${code}: ${output}`),
  };
}

const nameOf = ({ metadata }: Node): string => metadata?.name ?? '';
const hasFailed = ({ metadata }: Node): boolean =>
  metadata?.labels?.[marks.updateResult] === 'failed';
const isCandidate = ({ metadata }: Node): boolean =>
  metadata?.labels?.[marks.candidate] !== undefined;

const someNode = (
  stage: Stage,
  pool: string,
  title: string,
  holds: (node: Node) => boolean,
): Promise<Check> =>
  eventually(
    title,
    async () => ({ problems: unless((await nodesOf(stage, pool)).some(holds), 'none does') }),
    timeoutSeconds,
    1_000,
  );

async function* roll(stage: Stage): AsyncIterable<Check> {
  const oldHash = manualHashOf(await storedWorker(stage));
  yield await inplace(stage, 'roll', 'gpu', '--wait', '5m');
  if (stage.leader === 'original') yield await unlockUnderOriginal(stage, oldHash);
}

async function storedWorker({ landscape }: Stage): Promise<Worker> {
  const at = { namespace: technicalID, name: shootName };
  return landscape.clusters.control.client.get<Worker>(resources.workers, at);
}

const manualHashOf = ({ status }: Worker): string | undefined =>
  status?.inPlaceUpdates?.workerPoolToHashMap?.['gpu'];

/**
 * Gardener's Worker controller stops waiting when the last Machine has left the old MachineSet, but
 * records the pool's hash only if `updatedReplicas` counts that Machine too. If
 * machine-controller-manager reports it later, the pool stays locked until the next reconciliation.
 * This is the remedy of docs/troubleshoot.md. Gardener:
 * extensions/pkg/controller/worker/genericactuator/actuator_reconcile.go.
 */
async function unlockUnderOriginal(stage: Stage, oldHash: string | undefined): Promise<Check> {
  const selection = { namespace: technicalID, labelSelector: `${marks.pool}=gpu` };
  let isMissed = false;
  const hasEnded = async (): Promise<boolean> => {
    const { items } = await stage.landscape.clusters.control.client.list<MachineDeployment>(
      resources.machineDeployments,
      selection,
    );
    const isUpdated = items.every(({ status }) => status?.updatedReplicas === status?.replicas);
    const worker = await storedWorker(stage);
    if (manualHashOf(worker) !== oldHash) return true;
    isMissed = isUpdated && worker.status?.lastOperation?.state === 'Succeeded';
    return isMissed;
  };
  const check = await happens('the Worker controller ends its wait', hasEnded, 2 * timeoutSeconds);
  if (!isMissed) return check;
  const shoot = ['shoot', shootName, '-n', projectNamespace];
  outputOf(
    await stage.garden.asMember(['annotate', ...shoot, 'gardener.cloud/operation=reconcile']),
  );
  return { ...check, figures: 'it missed the last machine, so the owner reconciles the Shoot' };
}

const refuse = (version: string) => async (stage: Stage) => {
  for (const node of await nodesOf(stage, 'workers')) {
    await writeFile(
      join(stage.landscape.directory, 'machines', nameOf(node), `run/refuse-update-${version}`),
      '',
    );
  }
};

/**
 * As docs/gardener/shoots.md says. A failed node may take the fix by itself before the command
 * runs.
 */
async function* retryFailedNodes(stage: Stage): AsyncIterable<Check> {
  const isPublished = async (): Promise<Finding> => {
    const selection = { namespace: 'kube-system', labelSelector: `${marks.pool}=workers` };
    const { items } = await stage.landscape.clusters.target.client.list<Secret>(
      resources.secrets,
      selection,
    );
    const configs = items.map(({ data }) =>
      Buffer.from(data?.['osc.yaml'] ?? '', 'base64').toString(),
    );
    return {
      problems: unless(configs.join().includes(images.fixed), 'their config is still the old one'),
    };
  };
  yield await eventually('the fix reaches the nodes', isPublished, timeoutSeconds, 1_000);
  for (const node of (await nodesOf(stage, 'workers')).filter(hasFailed)) {
    const retry = await inplace(stage, 'retry', nameOf(node));
    if (!retry.problems.join().includes('NOT_FAILED')) yield retry;
  }
}

/** Our controller reads this decision in the seed, so it takes an operator's kubeconfigs. */
async function setAside(stage: Stage, ...flags: readonly string[]): Promise<void> {
  const [node = {}] = await nodesOf(stage, 'gpu');
  const { problems } = await commandCheck(stage.landscape, 'set-aside', nameOf(node), ...flags);
  if (problems.length > 0) throw new Error(problems.join());
}

async function* updateOneByHand(stage: Stage): AsyncIterable<Check> {
  yield await someNode(stage, 'gpu', 'a manual node becomes a candidate', isCandidate);
  const [node = {}] = (await nodesOf(stage, 'gpu')).filter(isCandidate);
  yield await inplace(stage, 'select', nameOf(node));
  const isUpdated = ({ status }: Node): boolean =>
    status?.nodeInfo?.osImage?.endsWith(images.interrupted) === true;
  yield await someNode(stage, 'gpu', 'a manual node runs the new image', isUpdated);
}

/**
 * machine-controller-manager does not scale a zone that has machines in two sets, so the
 * hibernation would never end. This is the remedy of docs/gardener/shoots.md.
 */
async function* helpOriginal({ leader, landscape }: Stage): AsyncIterable<Check> {
  if (leader === 'ours') return;
  const { client } = landscape.clusters.control;
  const setsInUse = async (): Promise<readonly MachineSet[]> =>
    (await client.list<MachineSet>(resources.machineSets, { namespace: technicalID })).items.filter(
      ({ spec }) => (spec.replicas ?? 0) > 0,
    );
  const isStalled = async (): Promise<boolean> =>
    landscape.runningMachines().length === 2 && (await setsInUse()).length === 2;
  yield await happens(
    'machine-controller-manager deletes all machines but those of the partly updated zone',
    isStalled,
    timeoutSeconds,
  );
  for (const { metadata } of await setsInUse()) {
    const set = { namespace: technicalID, name: metadata?.name ?? '' };
    await client.patch(resources.machineSets, set, {
      type: 'merge',
      body: { spec: { replicas: 0 } },
    });
  }
}

export const firstWishes: Wishes = { kubernetes: kubernetes.first, pools: {} };

const hibernate = (wishes: Wishes): Wishes => ({ ...wishes, isHibernated: true });
const wake = (wishes: Wishes): Wishes => ({ ...wishes, isHibernated: false });

/** The life until the Shoot is deleted. `workers` is automatic, and `gpu` is manual. */
export const steps: readonly Step[] = [
  {
    title: 'create',
    edit: (wishes) =>
      withPool('gpu', { isManual: true, size: 2 })(withPool('workers', { size: 2 })(wishes)),
    boots: 4,
  },
  { title: 'scale up', edit: withPool('workers', { size: 3 }), boots: 1 },
  { title: 'scale down', edit: withPool('workers', { size: 2 }) },
  {
    title: 'add a zone',
    edit: withPool('workers', { size: 3, zones: ['rack-a', 'rack-b'] }),
    boots: 1,
  },
  { title: 'add a pool', edit: withPool('batch', {}), boots: 1 },
  {
    title: 'remove the pool',
    edit: ({ pools: { batch: _, ...pools }, ...wishes }) => ({ ...wishes, pools }),
  },
  {
    title: 'update the automatic pool',
    edit: (wishes) =>
      withPool('workers', { image: images.second, kubernetes: kubernetes.second })({
        ...wishes,
        kubernetes: kubernetes.second,
      }),
  },
  {
    title: 'change the manual pool',
    edit: withPool('gpu', { image: images.second, kubernetes: kubernetes.second }),
    stopsAt: { state: 'Succeeded', isHibernated: false, pending: ['gpu'] },
  },
  {
    title: 'reconcile beside a node that is set aside',
    before: (stage) => setAside(stage, '--because', 'repair'),
    edit: (wishes) => ({ ...wishes, operation: 'reconcile' }),
    stopsAt: { state: 'Succeeded', isHibernated: false, pending: ['gpu'] },
  },
  {
    title: 'update the manual pool',
    before: (stage) => setAside(stage, '--undo'),
    edit: (wishes) => wishes,
    after: roll,
  },
  {
    title: 'let maintenance update both pools',
    edit: (wishes) => ({ ...wishes, updatesImages: true, operation: 'maintain' }),
    follow: withImage(images.maintained),
    after: roll,
  },
  {
    title: 'fail an update',
    before: refuse(images.broken),
    edit: withPool('workers', { image: images.broken }),
    after: async function* (stage) {
      yield await someNode(stage, 'workers', 'an automatic node fails', hasFailed);
    },
    stopsAt: { state: 'Error', isHibernated: false, pending: ['workers'] },
  },
  {
    title: 'force a fix',
    edit: (wishes) => ({
      ...withPool('workers', { image: images.fixed })(wishes),
      operation: 'force-in-place-update',
    }),
    after: retryFailedNodes,
  },
  { title: 'hibernate', edit: hibernate },
  { title: 'wake up', edit: wake, boots: 5 },
  {
    // gardenlet finishes an operation first, so an automatic rollout can only be interrupted once
    // it is stuck.
    title: 'leave both pools in the middle of a rollout',
    before: refuse(images.interrupted),
    edit: withImage(images.interrupted),
    after: updateOneByHand,
    stopsAt: { state: 'Error', isHibernated: false, pending: ['gpu', 'workers'] },
  },
  { title: 'hibernate in the middle of the rollout', edit: hibernate, after: helpOriginal },
  { title: 'wake up with the new version', edit: wake, boots: 5 },
];
