// Every pod of an application crashes on the updated nodes, and the old nodes can take them all.
import { marks, type Pod, resources } from '@gardener-inplace/api';
import { isReady, nameOf } from '@gardener-inplace/api/helpers';
import type { Check, StoryContext } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { blockOf, createRollout, hold, minute } from './rollout.js';
import { merge, namespace, raiseStage } from './stage.js';

const old = ['old-1', 'old-2'];
const replicas = 10;
const shop = { namespace, name: 'shop' };
const app = { app: 'shop' };
const template = {
  metadata: { labels: app },
  spec: { containers: [{ name: 'app', image: 'app' }] },
};

export async function* withUpdatedNodes(size: number, context: StoryContext): AsyncIterable<Check> {
  const stage = await raiseStage(context.undo, () => true);
  const { client, versions, inplace, paste } = stage;
  const { start, reaches, skip, status } = createRollout(stage, context);

  for (const name of old) await stage.addNode(name);
  await hold(stage, old);
  await client.create(resources.replicaSets, {
    metadata: shop,
    spec: { replicas: 2, selector: { matchLabels: app }, template },
  });
  yield await reaches('the application runs', (pods) => pods.filter(isReady).length === 2);
  for (let index = 0; index < size; index += 1) await stage.addNode(`metal-${index}`);
  await start(Math.ceil(size / 3));
  yield await reaches('all but two nodes are updated', () => status()?.counts.updated === size);

  await client.patch(resources.replicaSets, shop, merge({ spec: { replicas } }));
  yield await reaches(
    'new pods crash, and an alert is raised',
    () => status()?.needsPerson?.action?.workload === 'apps/shop',
    minute,
  );
  await inplace('release', ...old);
  await paste('kubectl cordon metal-1');
  const printed = await inplace('status');
  await paste(blockOf('To move', printed));
  const isBack = (pods: readonly Pod[]): boolean =>
    pods.length === replicas &&
    pods.every((pod) => isReady(pod) && old.includes(pod.spec?.nodeName ?? ''));
  yield await reaches('after the pasted commands, all pods run on old nodes', isBack);

  const rescued = (await stage.playKubelets()).map(nameOf).join();
  const hasPlanned = skip(240 * minute);
  const staysPut = (pods: readonly Pod[]): boolean =>
    isBack(pods) && pods.map(nameOf).join() === rescued;
  const staysStopped = (): boolean =>
    hasPlanned() && status()?.state === 'stopped' && versions.size === size;
  yield await reaches(
    'hours later, no pod has moved and no node has started',
    (pods) => staysPut(pods) && staysStopped(),
  );

  const undoing = blockOf('To undo', await inplace('explain', 'metal'));
  yield {
    title: 'explain still prints the same undo',
    problems: unless(undoing === blockOf('To undo', printed), undoing),
  };
  for (const node of await stage.nodes()) versions.set(nameOf(node), 'repaired');
  await paste(undoing);
  const left = (await stage.nodes()).filter(
    ({ spec, metadata }) => spec?.unschedulable || metadata?.annotations?.[marks.cordonOwner],
  );
  const names = left.map(nameOf).join();
  yield {
    title: "the undo leaves only the user's own cordon",
    problems: unless(names === 'metal-1', names),
  };
  await paste('kubectl uncordon metal-1');
  yield await reaches(
    'the rollout finishes after a repair',
    () => status()?.state === 'done',
    minute / 12,
  );
}
