// What the plugin prints for a failing application is pasted into a shell, beside the real scheduler and our controller.
import { createUndo } from '@gardener-inplace-tests/cluster';
import { marks, type Pod } from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import { runNodeRollout } from '@gardener-inplace/controller';
import { systemClock } from '@gardener-inplace/kube-runtime';
import { holdPatch, type PoolStatus } from '@gardener-inplace/rollout';
import type { Check, Story, StoryContext } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { labels, raiseStage } from './stage.js';

const old = ['old-1', 'old-2'];
const replicas = 10;
const minute = 60_000;

const isReady = (pod: Pod): boolean => findCondition(pod, 'Ready')?.status === 'True';

/** The lines under a title, as a person would copy them. */
const blockOf = (title: string, output: string): string => new RegExp(`^${title}.*\n((?: .*\n)+)`, 'm').exec(output)?.[1] ?? '';

export const wayBack: Story = async function* (context) {
  for (const size of [3, 300]) {
    const undo = createUndo();
    await context.undo.add(() => undo.run());
    for await (const check of withUpdatedNodes(size, { ...context, undo })) {
      yield { ...check, title: `${size} updated nodes: ${check.title}` };
      if (check.problems.length > 0) return;
    }
    await undo.run();
  }
};

async function* withUpdatedNodes(size: number, { undo, report }: StoryContext): AsyncIterable<Check> {
  const stage = await raiseStage(undo);
  const { client, versions, inplace, paste } = stage;
  let status: PoolStatus | undefined;
  let plans = 0;
  // The controller's clock begins in the past and catches up, so that no step waits for minutes.
  let behind = 300 * minute;

  function reaches(title: string, holds: (pods: readonly Pod[]) => boolean, skipped = 0): Promise<Check> {
    async function look() {
      const pods = await stage.playKubelets();
      behind -= skipped;
      return { problems: unless(holds(pods), `${JSON.stringify(status?.counts)}: ${status?.blocker?.detail}`) };
    }
    return eventually(title, look, 180, 1000);
  }

  for (const name of old) await stage.addNode(name);
  await paste(`kubectl patch node ${old.join(' ')} --type merge -p '${JSON.stringify(holdPatch({}))}'`);
  await stage.scale(2);
  yield await reaches('the application runs', (pods) => pods.filter(isReady).length === 2);
  for (let index = 0; index < size; index += 1) await stage.addNode(`metal-${index}`);
  const stopping = new AbortController();
  const running = runNodeRollout(
    {
      client,
      labels,
      lease: { namespace: 'default', name: 'metal' },
      target: 'bad',
      policy: { maxUnavailable: Math.ceil(size / 3) },
      clock: { ...systemClock, now: () => Date.now() - behind },
      update: (node, target) => void (versions.has(nameOf(node)) || versions.set(nameOf(node), target)),
      onApplied({ poolStatus }) {
        status = poolStatus;
        plans += 1;
      },
      // Every plan warns of the crashing pods.
      onWarning: () => {},
    },
    stopping.signal,
  );
  running.catch((error: unknown) => report(String(error)));
  await undo.add(() => (stopping.abort(), running));
  yield await reaches('all but two nodes are updated', () => status?.counts.updated === size);

  await stage.scale(replicas);
  yield await reaches('new pods crash, and a person is called', () => status?.needsPerson?.action?.workload === 'apps/shop', minute);
  await inplace('release', ...old);
  await paste('kubectl cordon metal-1');
  const printed = await inplace('status');
  await paste(blockOf('To move', printed));
  const isBack = (pods: readonly Pod[]): boolean =>
    pods.length === replicas && pods.every((pod) => isReady(pod) && old.includes(pod.spec?.nodeName ?? ''));
  yield await reaches('after the pasted commands, all pods run on old nodes', isBack);

  const rescued = (await stage.playKubelets()).map(nameOf).join();
  const enoughPlans = plans + 2;
  const staysPut = (pods: readonly Pod[]): boolean => isBack(pods) && pods.map(nameOf).join() === rescued;
  const staysStopped = (): boolean => plans >= enoughPlans && status?.state === 'stopped' && versions.size === size;
  behind = 0;
  yield await reaches('hours later, no pod has moved and no node has started', (pods) => staysPut(pods) && staysStopped());

  const undoing = blockOf('To undo', await inplace('explain', 'metal'));
  yield { title: 'explain still prints the same undo', problems: unless(undoing === blockOf('To undo', printed), undoing) };
  for (const node of await stage.nodes()) versions.set(nameOf(node), 'repaired');
  await paste(undoing);
  const left = (await stage.nodes()).filter(({ spec, metadata }) => spec?.unschedulable || metadata?.annotations?.[marks.cordonOwner]);
  const names = left.map(nameOf).join();
  yield { title: "the undo leaves only the person's own cordon", problems: unless(names === 'metal-1', names) };
  await paste('kubectl uncordon metal-1');
  yield await reaches('the rollout finishes after a repair', () => status?.state === 'done', minute / 12);
}
