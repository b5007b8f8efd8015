// A bad update: the new image boots and its nodes become Ready, but their GPUs are gone.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { run } from '@gardener-inplace/cli';
import { badImage, gpusOf, manual, technicalID } from '@gardener-inplace-tests/cluster';
import {
  checkStopped,
  recordCordons,
  type Stage,
  whyNoBadImage,
  withBadImage,
} from '@gardener-inplace-tests/cluster/demo';

const policy = [
  'maxUnavailable: 2',
  // One node goes first, and the others only follow if it is healthy afterwards.
  'canary: 1',
  // How long a node may stay degraded after its update. The default is 30 minutes, since drivers
  // can take long to load.
  'recoveryTimeout: 1s',
];

const isCandidate = ({ metadata }: Node) => metadata?.labels?.[marks.candidate] !== undefined;
const countGPUs = (nodes: readonly Node[]) => nodes.reduce((sum, node) => sum + gpusOf(node), 0);

/**
 * `kubectl inplace roll` selects the nodes of a manual pool by a policy. It sees that the canary
 * lost its GPUs, and stops.
 */
export async function stopBadImage(stage: Stage): Promise<void> {
  const { cluster, landscape, manifests, screen, views, wait } = stage;
  screen.act(`Trying a bad image on pool ${manual}: ${badImage} lacks the GPU driver`);
  const before = views.nodes(manual);
  const obstacle = whyNoBadImage(views.shoot()!, before, manifests.cloudProfile);
  if (obstacle !== undefined) return screen.line(`skipped: ${obstacle}`);

  const cordoned = recordCordons(cluster);
  await landscape.client.replace(resources.shoots, withBadImage(views.shoot()!));
  await wait.until(`candidates in pool ${manual}`, () => views.nodes(manual).every(isCandidate));

  screen.line(`$ kubectl inplace roll ${manual} --policy policy.yaml   # ${policy.join(', ')}`);
  const file = join(landscape.directory, 'policy.yaml');
  await writeFile(file, `${policy.join('\n')}\n`);
  // `run` is the plugin as a function. A process would be the previous release in the rollback
  // rehearsal, and might not know these keys.
  const args = [
    'roll',
    manual,
    '--policy',
    file,
    '--yes',
    '-n',
    technicalID,
    '--kubeconfig',
    landscape.kubeconfig,
  ];
  const { code, errors } = await wait.forCommand(`kubectl inplace roll ${manual}`, (io) =>
    run(args, io),
  );
  for (const line of errors.trim().split('\n')) screen.line(line);

  const { canary, spared } = checkStopped(stage, { before, cordoned, code, errors });
  const left = `${countGPUs(spared)} of ${countGPUs(before)} GPUs are still there`;
  screen.line(`the rollout stopped at ${canary}, 1 of ${before.length} nodes; ${left}`);
}
