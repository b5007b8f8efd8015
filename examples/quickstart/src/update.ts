// The steps of a good update. Pool `workers` is the automatic one, and pool `gpu` the manual one.
// `views` reads the cluster as it is now. Calls that begin with `check` end the run if something is
// not as described.
import { inPlaceConfigOf, type Node, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { planUpdatePath } from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import {
  automatic,
  createWorkloads,
  manual,
  programOf,
  restartAfter,
  skipping,
  technicalID,
  wanted,
  withVersions,
} from '@gardener-inplace-tests/cluster';
import {
  check,
  checkExit,
  checkRules,
  checkUpdated,
  type Stage,
} from '@gardener-inplace-tests/cluster/demo';

/**
 * The `trainer` pods of workloads.yaml need this feature, so they only run on nodes that declare
 * it.
 */
const feature = 'RestartAllContainersOnContainerExits';
const declaresFeature = ({ status }: Node) => status?.declaredFeatures?.includes(feature);

/** The Shoot's pools become machines, the machines join as nodes, and the pods are scheduled. */
export async function createShoot({
  landscape,
  manifests,
  screen,
  views,
  wait,
}: Stage): Promise<void> {
  screen.act('Creating a Shoot with two worker pools');
  await landscape.client.create(resources.shoots, manifests.shoot);
  const total = await wait.forNodes();
  await createWorkloads(manifests, landscape.client);
  await wait.forWorkloads();

  const declaring = [automatic, manual].flatMap(views.nodes).filter(declaresFeature);
  const hosts = new Set(views.podsOf('Deployment', 'trainer').map(({ spec }) => spec?.nodeName));
  screen.line(`${total} nodes are ready; ${declaring.length} of them declare ${feature}`);
  screen.line(`the pods that need it run on ${[...hosts].sort().join(', ')}`);
}

/**
 * From Kubernetes 1.35 straight to 1.37: the admission webhook refuses, and names the field and the
 * rule.
 */
export async function skipMinorVersion({ landscape, screen, views }: Stage): Promise<void> {
  screen.act(`Requesting Kubernetes ${skipping}, which skips a minor version`);
  const next = withVersions(views.shoot()!, { ...wanted, kubernetes: skipping });
  const answer = await landscape.client
    .replace(resources.shoots, next)
    .catch((error: unknown) => error);
  check(
    isKubeError(answer) && answer.code === 422,
    'Shoot/demo',
    'an update that skips a minor was not refused',
  );

  for (const { field = '', message = '' } of answer.causes) {
    screen.line(`refused: ${field}: ${message}`);
  }
  checkRules(answer.causes, 'spec.kubernetes.version', 'V-SHOOT-12');
}

/**
 * `planUpdatePath` finds the valid steps to the refused version. It needs only the CloudProfile,
 * and no cluster.
 */
export function planPath({ manifests: { cloudProfile }, screen, views }: Stage): void {
  screen.act(`Planning a valid path to Kubernetes ${skipping}`);
  const { spec } = views.shoot()!;
  const { name = '', version = '' } = spec.provider.workers?.[0]?.machine.image ?? {};
  const { steps } = planUpdatePath({
    current: { kubernetes: spec.kubernetes.version, image: { name, version } },
    target: { kubernetes: skipping, image: { name, version: wanted.image } },
    cloudProfile,
    now: new Date().toISOString(),
  });
  for (const [index, { kubernetes, image }] of steps.entries()) {
    screen.line(
      `step ${index + 1}: Kubernetes ${kubernetes}, image ${image.name} ${image.version}`,
    );
  }
  const isOnPath = steps.some(({ kubernetes }) => kubernetes === wanted.kubernetes);
  check(
    isOnPath,
    'planUpdatePath',
    `the path to ${skipping} does not include ${wanted.kubernetes}`,
  );

  // The CloudProfile also says from which version an image can be reached in place.
  const offered = cloudProfile.spec?.machineImages?.find((image) => image.name === name);
  const target = offered?.versions.find((each) => each.version === wanted.image);
  const minimum = target && inPlaceConfigOf(target).value?.minVersionForUpdate;
  const condition =
    minimum === undefined ? 'is not supported' : `requires image ${minimum} or newer`;
  screen.line(`an in-place update to image ${wanted.image} ${condition}`);
}

const fates: Readonly<Record<string, string>> = {
  inPlaceAuto: 'updated in place by the controller',
  inPlaceManual: 'updated in place when you select its nodes',
  untouched: 'unchanged',
  rolled: 'replaced by new machines',
};

/**
 * `reviewShoot` says what a change would do to each pool. Then the change is applied: Kubernetes
 * 1.36 and a newer image.
 */
export async function requestUpdate({
  landscape,
  manifests: { cloudProfile },
  observer,
  screen,
  views,
}: Stage): Promise<void> {
  screen.act(`Requesting Kubernetes ${wanted.kubernetes} and image ${wanted.image}`);
  const old = views.shoot()!;
  const shoot = withVersions(old, wanted);
  const { allowed, pools } = reviewShoot(
    { old, shoot, cloudProfile },
    { now: new Date() },
  ).impact();
  check(allowed, 'reviewShoot', 'a valid change was refused');
  for (const { pool, fate, drains, triggers } of pools) {
    const fields = triggers.map(({ path }) => path).join(', ');
    screen.line(
      `${pool}: ${fates[fate] ?? fate}${drains ? ', with a drain' : ''}; triggered by ${fields}`,
    );
  }

  observer.resetFigures();
  await landscape.client.replace(resources.shoots, shoot);
  screen.line('the webhook accepted the change');
}

/**
 * The controller drains and updates a few nodes at a time. Its state is stored in the cluster, so
 * it survives `kill -9`.
 */
export async function rollAutomaticPool({ landscape, screen, views, wait }: Stage): Promise<void> {
  screen.act('Updating the automatic pool within its maxUnavailable; the manual pool waits');
  const pools = [automatic, manual];
  await wait.until('the new templates', () =>
    pools.every((pool) => views.report(pool).updated === 0),
  );
  await wait.until('first updated nodes', () => views.report(automatic).updated >= restartAfter, {
    show: pools,
  });

  screen.line('killing the controller (kill -9) and starting it again');
  await landscape.controller.killAndRestart();
  await wait.until('the automatic pool updated', () => views.report(automatic).isComplete, {
    show: pools,
  });

  const { nodes } = views.report(manual);
  const areWaiting = nodes.every(({ phase }) => phase === 'Candidate');
  check(areWaiting, `pool ${manual}`, 'a manual pool did not wait');
  screen.line(`${manual} waits: ${nodes[0]?.detail ?? ''}`);
}

/** A node of a manual pool is only updated when you select it, here with the kubectl plugin. */
export async function selectByHand({ landscape, screen, views, wait }: Stage): Promise<void> {
  screen.act('Updating the manual pool, one node at a time');
  for (const { metadata } of views.nodes(manual)) {
    const name = metadata?.name ?? '';
    const args = ['select', name, '--kubeconfig', landscape.kubeconfig, '-n', technicalID, '--yes'];
    const result = await landscape.programs.run(programOf('cli'), args);
    screen.line(`$ kubectl inplace select ${name}`);
    checkExit(result, `kubectl inplace select ${name}`, landscape);
    screen.line(result.output);

    const isDone = () =>
      views
        .report(manual)
        .nodes.some(({ node, isUpdated, phase }) => node === name && isUpdated && phase === 'Idle');
    await wait.until(`node ${name} updated`, isDone, { show: [manual] });
  }
}

/** The same nodes now run the new versions, and their new kubelets declare the feature. */
export async function showResult({ screen, views, wait }: Stage): Promise<void> {
  screen.act('Checking the result');
  check(views.shoot() !== undefined, 'Shoot/demo', 'the Shoot is gone');
  await wait.until('nothing pending in the Shoot', () => {
    const status = views.shoot()?.status;
    return status?.inPlaceUpdates === undefined && status?.lastOperation?.state === 'Succeeded';
  });
  await wait.forWorkloads();

  const nodes = [automatic, manual].flatMap(views.nodes);
  checkUpdated(nodes, wanted);
  const versions = `kubelet v${wanted.kubernetes} on Garden Linux ${wanted.image}`;
  screen.line(
    `all ${nodes.length} nodes run ${versions}; ${nodes.filter(declaresFeature).length} declare ${feature}`,
  );
}
