import { type CloudProfile, inPlaceConfigOf, marks, type Pod, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { Observer, Workload } from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { planUpdatePath } from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import { createWorkloads, type Landscape, technicalID } from '@gardener-inplace-tools/cluster';
import { automatic, manual, poolsOf, restartAfter } from '@gardener-inplace-tools/cluster';
import type { Manifests } from '@gardener-inplace-tools/cluster';
import { QuickstartProblem } from '@gardener-inplace-tools/cluster';
import { programOf } from '@gardener-inplace-tools/cluster';
import type { Screen } from './screen.js';
import { skipping, wanted, withVersions } from '@gardener-inplace-tools/cluster';
import { progressLine, type Views } from '@gardener-inplace-tools/cluster';
import { waitUntil } from './wait.js';

export interface Stage {
  readonly cluster: TestCluster;
  readonly observer: Observer;
  readonly landscape: Landscape;
  readonly manifests: Manifests;
  readonly views: Views;
  readonly screen: Screen;
}

const feature = 'RestartAllContainersOnContainerExits';

/** Whether every workload has all its pods running. */
function isServed({ manifests, views }: Stage): boolean {
  const nodes = poolsOf(manifests).reduce((sum, { name }) => sum + views.nodes(name).length, 0);
  return (manifests.workloads as readonly Workload[])
    .filter(({ kind }) => kind !== 'PodDisruptionBudget')
    .every(({ kind, metadata, spec }) => {
      const wanted = kind === 'DaemonSet' ? nodes : (spec?.replicas ?? 1);
      return views.podsOf(kind ?? '', metadata?.name ?? '').filter(({ status }) => status?.phase === 'Running').length === wanted;
    });
}

function untilServed(stage: Stage): Promise<void> {
  const running = (): number => stage.cluster.store.list(resources.pods).filter((pod) => (pod as Pod).status?.phase === 'Running').length;
  return waitUntil(
    stage.cluster,
    'running workloads',
    30,
    () => isServed(stage),
    () => String(running()),
  );
}

function showLive(screen: Screen, lines: readonly string[]): string {
  screen.live(lines);
  return lines.join('\n');
}

export const expect = (holds: boolean, where: string, detail: string): void => {
  if (!holds)
    throw new QuickstartProblem('NOT_OBSERVED', {
      where,
      detail,
      help: '`npm start -- --keep` keeps the logs',
    });
};

/** The cluster comes up: pools become machines, machines become nodes, workloads find their place. */
export async function comeUp(stage: Stage): Promise<void> {
  const { cluster, landscape, manifests, screen, views } = stage;
  screen.act('Creating a Shoot with two worker pools');
  await landscape.client.create(resources.shoots, manifests.shoot);
  const pools = poolsOf(manifests);
  const standing = (): number => pools.reduce((sum, { name }) => sum + views.nodes(name).length, 0);
  const total = pools.reduce((sum, { minimum = 0 }) => sum + minimum, 0);
  await waitUntil(
    cluster,
    'nodes of both pools',
    60,
    () => views.shoot()?.status?.lastOperation?.state === 'Succeeded' && standing() === total,
    () => showLive(screen, [`${standing()} of ${total} nodes have joined`]),
  );
  await createWorkloads(manifests, landscape.client);
  await untilServed(stage);
  const declaring = [...views.nodes(automatic), ...views.nodes(manual)].filter(({ status }) => status?.declaredFeatures?.includes(feature));
  screen.line(`${total} nodes are ready; ${declaring.length} of them declare ${feature}`);
  screen.line(
    `the pods that need it run on ${[...new Set(views.podsOf('Deployment', 'trainer').map(({ spec }) => spec?.nodeName))].sort().join(', ')}`,
  );
}

/** An update that skips a minor is refused by the webhook, with field and rule. */
export async function refuse({ landscape, screen, views }: Stage): Promise<void> {
  screen.act(`Requesting Kubernetes ${skipping}, which skips a minor version`);
  const shoot = views.shoot()!;
  const refusal = await landscape.client.replace(resources.shoots, withVersions(shoot, { ...wanted, kubernetes: skipping })).then(
    () => undefined,
    (error: unknown) => error,
  );
  expect(isKubeError(refusal) && refusal.code === 422, 'Shoot/demo', 'an update that skips a minor was not refused');
  if (!isKubeError(refusal)) return;
  refusal.causes.forEach(({ field = '', message = '' }) => screen.line(`refused: ${field}: ${message}`));
  const withoutRule = refusal.causes.filter((cause) => ruleOf(cause) === undefined).map(({ field = '' }) => field);
  expect(withoutRule.length === 0, 'Shoot/demo', `the refusal names no rule for ${withoutRule.join(', ')}`);
  expect(
    refusal.causes.some((cause) => cause.field === 'spec.kubernetes.version' && ruleOf(cause) === 'V-SHOOT-12'),
    'Shoot/demo',
    'the refusal does not name spec.kubernetes.version with rule V-SHOOT-12',
  );
}

/** The rule that the webhook names at the end of a cause. */
const ruleOf = ({ message = '' }: { readonly message?: string }): string | undefined => / \(rule (V-[A-Z]+-\d+)\)$/.exec(message)?.[1];

/** Shows the valid steps to the version that was refused. */
export function showPath({ manifests, screen, views }: Stage): void {
  screen.act(`Planning a valid path to Kubernetes ${skipping}`);
  const shoot = views.shoot()!;
  const image = shoot.spec.provider.workers?.[0]?.machine.image;
  const path = planUpdatePath({
    current: { kubernetes: shoot.spec.kubernetes.version, image: { name: image?.name ?? '', version: image?.version ?? '' } },
    target: { kubernetes: skipping, image: { name: image?.name ?? '', version: wanted.image } },
    cloudProfile: manifests.cloudProfile,
    now: new Date().toISOString(),
  });
  path.steps.forEach((step, index) =>
    screen.line(`step ${index + 1}: Kubernetes ${step.kubernetes}, image ${step.image.name} ${step.image.version}`),
  );
  expect(
    path.steps.some(({ kubernetes }) => kubernetes === wanted.kubernetes),
    'planUpdatePath',
    `the path to ${skipping} does not include ${wanted.kubernetes}`,
  );
  const minimum = minimumOf(manifests.cloudProfile, image?.name, wanted.image);
  screen.line(
    `an in-place update to image ${wanted.image} ${minimum === undefined ? 'is not supported' : `requires image ${minimum} or newer`}`,
  );
}

const minimumOf = (profile: CloudProfile, image: string | undefined, version: string): string | undefined => {
  const found = profile.spec?.machineImages
    ?.find(({ name }) => name === image)
    ?.versions.find((candidate) => candidate.version === version);
  return found && inPlaceConfigOf(found).value?.minVersionForUpdate;
};

/** The allowed change is admitted, after its impact was shown. */
export async function admit({ observer, landscape, manifests, screen, views }: Stage): Promise<void> {
  screen.act(`Requesting Kubernetes ${wanted.kubernetes} and image ${wanted.image}`);
  const shoot = views.shoot()!;
  const next = withVersions(shoot, wanted);
  const { pools, allowed } = reviewShoot({ old: shoot, shoot: next, cloudProfile: manifests.cloudProfile }, { now: new Date() }).impact();
  expect(allowed, 'reviewShoot', 'a valid change was refused');
  for (const { pool, fate, triggers, drains } of pools) {
    screen.line(
      `${pool}: ${words[fate] ?? fate}${drains ? ', with a drain' : ''}; triggered by ${triggers.map(({ path }) => path).join(', ')}`,
    );
  }
  observer.resetFigures();
  await landscape.client.replace(resources.shoots, next);
  screen.line('the webhook accepted the change');
}

const words: Readonly<Record<string, string>> = {
  inPlaceAuto: 'updated in place by the controller',
  inPlaceManual: 'updated in place when you select its nodes',
  untouched: 'unchanged',
  rolled: 'replaced by new machines',
};

/** The automatic pool is rolled within its budget; halfway the controller is killed and another takes over. */
export async function rollAutomatic({ cluster, landscape, screen, views }: Stage): Promise<void> {
  screen.act('Updating the automatic pool within its maxUnavailable; the manual pool waits');
  const { controller } = landscape;
  const show = (): string =>
    showLive(
      screen,
      [automatic, manual].map((pool) => progressLine(pool, views.report(pool))),
    );
  const updated = (): number => views.report(automatic).updated;
  await waitUntil(cluster, 'the new templates', 30, () => [automatic, manual].every((pool) => views.report(pool).updated === 0));
  await waitUntil(cluster, 'first updated nodes', 60, () => updated() >= restartAfter, show);
  screen.line('killing the controller (kill -9) and starting it again');
  await controller.killAndRestart();
  await waitUntil(cluster, 'the automatic pool updated', 90, () => views.report(automatic).isComplete, show);
  const { nodes } = views.report(manual);
  expect(
    nodes.every(({ phase }) => phase === 'Candidate'),
    `pool ${manual}`,
    'a manual pool did not wait',
  );
  screen.line(`${manual} waits: ${nodes[0]?.detail ?? ''}`);
}

/** A person selects the nodes of the manual pool, one after the other, with the command line. */
export async function selectByHand({ cluster, landscape, screen, views }: Stage): Promise<void> {
  screen.act('Updating the manual pool, one node at a time');
  const { kubeconfig, directory, programs } = landscape;
  for (const node of views.nodes(manual)) {
    const name = node.metadata?.name ?? '';
    const args = ['select', name, '--kubeconfig', kubeconfig, '-n', technicalID, '--yes'];
    const { code, output } = await programs.run(programOf('cli'), args);
    screen.line(`$ kubectl inplace select ${name}`);
    if (code !== 0)
      throw new QuickstartProblem('PROCESS_FAILED', {
        where: `kubectl inplace select ${name}`,
        detail: output,
        help: `see the logs in ${directory}`,
      });
    screen.line(output);
    const isUpdated = (): boolean =>
      views.report(manual).nodes.some((report) => report.node === name && report.isUpdated && report.phase === 'Idle');
    await waitUntil(cluster, `node ${name} updated`, 60, isUpdated, () => showLive(screen, [progressLine(manual, views.report(manual))]));
  }
}

/** Everything has come to rest: nodes clean, pods running where they may, the Shoot's operation closed. */
export async function comeToRest(stage: Stage): Promise<void> {
  const { cluster, screen, views } = stage;
  screen.act('Checking the result');
  const shoot = views.shoot();
  expect(shoot !== undefined, 'Shoot/demo', 'the Shoot is gone');
  await waitUntil(
    cluster,
    'nothing pending in the Shoot',
    30,
    () => views.shoot()?.status?.inPlaceUpdates === undefined && views.shoot()?.status?.lastOperation?.state === 'Succeeded',
  );
  await untilServed(stage);
  const nodes = [...views.nodes(automatic), ...views.nodes(manual)];
  const isClean = nodes.every(
    ({ metadata, spec }) =>
      spec?.unschedulable !== true && metadata?.labels?.[marks.candidate] === undefined && metadata?.labels?.[marks.selected] === undefined,
  );
  expect(isClean, 'nodes', 'marks or cordons are left on nodes');
  const isCurrent = nodes.every(
    ({ status }) => status?.nodeInfo?.kubeletVersion === `v${wanted.kubernetes}` && status.nodeInfo.osImage?.includes(wanted.image),
  );
  expect(isCurrent, 'nodes', 'a node does not run the requested versions');
  const declaring = nodes.filter(({ status }) => status?.declaredFeatures?.includes(feature)).length;
  screen.line(
    `all ${nodes.length} nodes run kubelet v${wanted.kubernetes} on Garden Linux ${wanted.image}; ${declaring} declare ${feature}`,
  );
}
