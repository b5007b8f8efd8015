// The updates that `impact` notes as `neverFinishes`.
import { marks } from '@gardener-inplace/api';
import type { Check } from '../../checks/check.js';
import { happens, unless } from '../../checks/eventually.js';
import type { Leader } from '../programs/leaders.js';
import type { SceneContext } from '../scenes/stage.js';
import { startNodeCluster } from '../test-node/cluster.js';
import { orderUpdate, playStep, release } from '../test-node/steps.js';
import {
  createTestNode,
  firstVersions,
  joinCluster,
  type TestNode,
} from '../test-node/test-node.js';
import { first, stepsOf } from './config-sequence.js';

/**
 * The API server's default for a Shoot, and gardenlet's for a pool that does not inherit it
 * (`setConfigDefaults`).
 */
const kubeReserved = { cpu: '80m', memory: '1Gi', pid: '20k' };

const steps = stepsOf([
  { ...first, name: 'inherited-settings', change: () => ({ kubelet: { kubeReserved } }) },
  { name: 'first-kubelet-setting', change: () => ({ kubelet: { kubeReserved, maxPods: 120 } }) },
  { name: 'image-suffix', change: () => ({ image: `${firstVersions.image}-inplace` }) },
  {
    name: 'control',
    change: () => ({ kubelet: { kubeReserved: { ...kubeReserved, memory: '2Gi' }, maxPods: 120 } }),
    needsDrain: true,
  },
]);

const answerSeconds = 20;

async function* orderAppliedConfig(
  node: TestNode,
  agent: Leader,
  name: string,
): AsyncIterable<Check> {
  const logged = node.disk.agentLog().length;
  const result = async () => (await node.get())?.metadata?.labels?.[marks.updateResult];
  await orderUpdate(node);
  const answer = await happens(
    `${agent}: ${name} is reported`,
    async () => (await result()) === 'successful',
    answerSeconds,
  );
  if (agent === 'ours') {
    yield answer;
  } else {
    const hasSeenOrder = node.disk.agentLog().slice(logged).includes('is up to date');
    yield {
      title: `${agent}: ${name} is not reported`,
      problems: [
        ...unless(hasSeenOrder, 'the agent did not see the order'),
        ...unless((await result()) === undefined, 'it is reported'),
      ],
    };
  }
  await release(node);
}

export async function* orderWithSameValues(context: SceneContext): AsyncIterable<Check> {
  for (const agent of ['original', 'ours'] as const) {
    const node = await createTestNode(context, await startNodeCluster(context), agent);
    await joinCluster(node);
    await node.run(agent);
    for (const [index, step] of steps.entries()) {
      for await (const { title, problems } of playStep(node, step)) {
        yield { title: `${agent}: ${title}`, problems };
      }
      if (index > 0 && !step.needsDrain) yield* orderAppliedConfig(node, agent, step.name);
    }
  }
}
