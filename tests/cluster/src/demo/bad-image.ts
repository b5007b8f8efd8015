import { type CloudProfile, type Node, resources, type Shoot } from '@gardener-inplace/api';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import { gpuResource, gpusOf, manual } from '../manifests/pools.js';
import { badImage, wanted } from '../manifests/versions.js';
import { check } from './checks.js';
import type { Stage } from './stage.js';

/** The same Shoot with the bad image in its manual pool. */
export const withBadImage = (shoot: Shoot): Shoot => {
  const workers = (shoot.spec.provider.workers ?? []).map((pool) =>
    pool.name === manual
      ? {
          ...pool,
          machine: { ...pool.machine, image: { ...pool.machine.image, version: badImage } },
        }
      : pool,
  );
  return { ...shoot, spec: { ...shoot.spec, provider: { ...shoot.spec.provider, workers } } };
};

/** Why manifests other than the example's cannot show a bad image, if they cannot. */
export function whyNoBadImage(
  shoot: Shoot,
  nodes: readonly Node[],
  cloudProfile: CloudProfile,
): string | undefined {
  if (nodes.length < 2 || !nodes.every((node) => gpusOf(node) > 0)) {
    return `pool ${manual} needs two or more nodes, all with ${gpuResource} in status.allocatable`;
  }
  const { allowed, pools } = reviewShoot(
    { old: shoot, shoot: withBadImage(shoot), cloudProfile },
    { now: new Date() },
  ).impact();
  const isInPlace =
    allowed && pools.some(({ pool, fate }) => pool === manual && fate === 'inPlaceManual');
  return isInPlace ? undefined : `pool ${manual} cannot be updated in place to image ${badImage}`;
}

/** The names of all nodes that are cordoned from now on. The set grows. */
export function recordCordons(cluster: TestCluster): ReadonlySet<string> {
  const cordoned = new Set<string>();
  cluster.onWrite(({ resource, name, after }) => {
    if (
      resource.kind === resources.nodes.kind &&
      (after as Node | undefined)?.spec?.unschedulable
    ) {
      cordoned.add(name);
    }
  });
  return cordoned;
}

interface Attempt {
  /** The pool's nodes before the bad image was requested. */
  readonly before: readonly Node[];
  readonly cordoned: ReadonlySet<string>;
  /** Exit code and standard error of `kubectl inplace roll`. */
  readonly code: number;
  readonly errors: string;
}

/**
 * The bad image must have reached one node, and the plugin must have said why it stopped. Returns
 * that node's name and the others.
 */
export function checkStopped(
  { observer, views }: Stage,
  { before, cordoned, code, errors }: Attempt,
): { readonly canary: string; readonly spared: readonly Node[] } {
  const where = `pool ${manual}`;
  const [canary = ''] = cordoned;
  check(
    cordoned.size === 1,
    where,
    `the bad image was started on ${cordoned.size} nodes, not on one`,
  );
  check(code === 1, where, `kubectl inplace roll exited with ${code}, not with 1`);
  check(
    errors.includes(canary) && errors.includes(gpuResource),
    where,
    `kubectl inplace roll did not name ${canary} and ${gpuResource}`,
  );
  const runs = (image: string) =>
    views.nodes(manual).filter(({ status }) => status?.nodeInfo?.osImage?.includes(image));
  const broken = runs(badImage);
  const spared = runs(wanted.image);
  check(
    broken.length === 1 && gpusOf(broken[0]!) === 0,
    where,
    `${canary} did not come back without its GPUs`,
  );
  check(
    spared.length === before.length - 1 && spared.every((node) => gpusOf(node) > 0),
    where,
    'another node was changed too',
  );
  check(
    observer.violations.length === 0,
    where,
    `an invariant was violated: ${observer.violations[0]?.detail}`,
  );
  return { canary, spared };
}
