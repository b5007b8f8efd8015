import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { marks, type Node, resources, type Shoot } from '@gardener-inplace/api';
import { run } from '@gardener-inplace/cli';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import { stringify } from 'yaml';
import { expect, type Stage } from './acts.js';
import type { Manifests } from '@gardener-inplace-tools/cluster';
import { gpuResource, gpusOf, manual } from '@gardener-inplace-tools/cluster';
import { badImage, wanted } from '@gardener-inplace-tools/cluster';
import { waitUntil } from './wait.js';

/** A worse node counts as failed after 30 minutes by default, since drivers can take long to load. */
const policy = { maxUnavailable: 2, canary: 1, recoveryTimeout: '1s' };

const withBadImage = (shoot: Shoot): Shoot => {
  const workers = (shoot.spec.provider.workers ?? []).map((pool) =>
    pool.name === manual ? { ...pool, machine: { ...pool.machine, image: { ...pool.machine.image, version: badImage } } } : pool,
  );
  return { ...shoot, spec: { ...shoot.spec, provider: { ...shoot.spec.provider, workers } } };
};

/** Why manifests other than the example's cannot show a bad image, if they cannot. */
export function whyNoBadImage(shoot: Shoot, nodes: readonly Node[], cloudProfile: Manifests['cloudProfile']): string | undefined {
  if (nodes.length < 2 || !nodes.every((node) => gpusOf(node) > 0))
    return `pool ${manual} needs two or more nodes, all with ${gpuResource} in status.allocatable`;
  const { allowed, pools } = reviewShoot({ old: shoot, shoot: withBadImage(shoot), cloudProfile }, { now: new Date() }).impact();
  const isInPlace = allowed && pools.some(({ pool, fate }) => pool === manual && fate === 'inPlaceManual');
  return isInPlace ? undefined : `pool ${manual} cannot be updated in place to image ${badImage}`;
}

/**
 * Runs the plugin in this process. The rollback rehearsal swaps the programs for the previous release halfway through, and that release
 * may not know the policy's keys.
 */
async function roll({ cluster, landscape: { directory, kubeconfig } }: Stage): Promise<{ code: number | undefined; errors: string }> {
  const file = join(directory, 'policy.yaml');
  await writeFile(file, stringify(policy));
  const result = { code: undefined as number | undefined, errors: '' };
  let output = '';
  const interrupt = new AbortController();
  const running = run(['roll', manual, '--policy', file, '--yes', '--kubeconfig', kubeconfig], {
    stdout: { write: (text) => (output += text) },
    stderr: { write: (text) => (result.errors += text) },
    env: {},
    signal: interrupt.signal,
  }).then((code) => void (result.code = code));
  const hasEnded = (): boolean => result.code !== undefined;
  const waiting = waitUntil(cluster, `the end of kubectl inplace roll ${manual}`, 60, hasEnded, () => output);
  await Promise.all([running, waiting]).finally(() => interrupt.abort());
  return result;
}

/** The last act: the GPU pool gets an image that loses its GPUs, and the rollout stops at the canary. */
export async function stopBadImage(stage: Stage): Promise<void> {
  const { cluster, observer, landscape, manifests, screen, views } = stage;
  screen.act(`Trying a bad image on pool ${manual}: ${badImage} lacks the GPU driver`);
  const before = views.nodes(manual);
  const obstacle = whyNoBadImage(views.shoot()!, before, manifests.cloudProfile);
  if (obstacle !== undefined) return screen.line(`skipped: ${obstacle}`);

  const cordoned = new Set<string>();
  cluster.onWrite(({ resource, name, after }) => {
    if (resource.kind === resources.nodes.kind && (after as Node | undefined)?.spec?.unschedulable) cordoned.add(name);
  });
  await landscape.client.replace(resources.shoots, withBadImage(views.shoot()!));
  const areCandidates = (): boolean => views.nodes(manual).every(({ metadata }) => metadata?.labels?.[marks.candidate] !== undefined);
  await waitUntil(cluster, `candidates in pool ${manual}`, 30, areCandidates);
  screen.line(`$ kubectl inplace roll ${manual} --policy policy.yaml   # ${stringify(policy).trim().replaceAll('\n', ', ')}`);
  const { code, errors } = await roll(stage);
  for (const line of errors.trim().split('\n')) screen.line(line);

  const where = `pool ${manual}`;
  const [canary = ''] = cordoned;
  expect(cordoned.size === 1, where, `the bad image was started on ${cordoned.size} nodes, not on one`);
  expect(code === 1, where, `kubectl inplace roll exited with ${code}, not with 1`);
  expect(errors.includes(canary) && errors.includes(gpuResource), where, `kubectl inplace roll did not name ${canary} and ${gpuResource}`);
  const runs = (image: string) => views.nodes(manual).filter(({ status }) => status?.nodeInfo?.osImage?.includes(image));
  const [broken, spared] = [runs(badImage), runs(wanted.image)];
  expect(broken.length === 1 && gpusOf(broken[0]!) === 0, where, `${canary} did not come back without its GPUs`);
  expect(spared.length === before.length - 1 && spared.every((node) => gpusOf(node) > 0), where, 'another node was changed too');
  expect(observer.violations.length === 0, where, `an invariant was violated: ${observer.violations[0]?.detail}`);
  const total = (nodes: readonly Node[]): number => nodes.reduce((sum, node) => sum + gpusOf(node), 0);
  screen.line(`the rollout stopped at ${canary}, 1 of ${before.length} nodes; ${total(spared)} of ${total(before)} GPUs are still there`);
}
