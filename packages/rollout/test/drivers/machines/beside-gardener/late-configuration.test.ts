import { expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { poolBeforeUpdate } from '../../../support/pool-builder.js';
import { complaints, type Play, rest, round } from './play.js';
import { nameOf, type Stage, stageOf } from './stage.js';

const play: Play = { agents: "Gardener's", orchestrationType: 'Auto', hasMachineController: false };
const classes = (stage: Stage) => stage.machines().map(({ spec }) => spec.class.name);

const startedWith = (checksum: string): Stage => {
  const stage = stageOf(poolBeforeUpdate({ nodes: 2 }), checksum);
  for (const node of stage.nodes()) {
    stage.patch('nodes', nameOf(node), {
      metadata: { annotations: { [marks.appliedChecksum]: 'checksum-1' } },
    });
  }
  return stage;
};

/** The template is wanted for 8 minutes before the configuration follows. */
function followLate(
  stage: Stage,
  checksum: string,
): { readonly before: readonly unknown[]; readonly log: readonly string[] } {
  const log: string[] = [];
  for (let count = 0; count < 24; count += 1) round(stage, 'ours', play, log, { writes: Infinity });
  const before = classes(stage);
  stage.checksum = checksum;
  rest(stage, 'ours', play, log);
  return { before, log };
}

it('no node counts as updated before the configuration follows its template', () => {
  const stage = startedWith('checksum-1');
  const { before, log } = followLate(stage, 'checksum-2');
  expect([before, complaints(stage, log, 'metal-v2')]).toEqual([['metal-v1', 'metal-v1'], []]);
});

it.each(['ours', "Gardener's"] as const)(
  'nor where a rollback was requested, after updates by agents that are %s',
  (agents) => {
    const stage = startedWith('checksum-2');
    rest(stage, 'ours', { ...play, agents }, []);
    expect(classes(stage)).toEqual(['metal-v2', 'metal-v2']);
    stage.patch('machinedeployments', 'pool-z1', {
      spec: { template: { spec: { class: { name: 'metal-v1' } } } },
    });
    const { before, log } = followLate(stage, 'checksum-1');
    expect([before, complaints(stage, log, 'metal-v1')]).toEqual([['metal-v2', 'metal-v2'], []]);
  },
);

it('nor while its kubelet is of another version than the template says', () => {
  const stage = startedWith('checksum-1');
  const nodeTemplate = { metadata: { labels: { [marks.kubernetesVersion]: '1.36.2' } } };
  stage.patch('machinedeployments', 'pool-z1', { spec: { template: { spec: { nodeTemplate } } } });
  for (const node of stage.nodes()) {
    stage.patch('nodes', nameOf(node), { status: { nodeInfo: { kubeletVersion: 'v1.35.9' } } });
  }
  rest(stage, 'ours', play, []);
  stage.pass(7200);
  rest(stage, 'ours', play, []);
  expect(classes(stage)).toEqual(['metal-v1', 'metal-v1']);
});
