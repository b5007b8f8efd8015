import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { type Attempt, readiness } from '@gardener-inplace/node-state/agent';
import { formatAttempt } from '@gardener-inplace/node-state/internal';
import { needsChecksum } from '../../../../src/drivers/machines/agent-secret.js';
import { poolBeforeUpdate } from '../../../support/pool-builder.js';
import { complaints, type Play, rest, round } from './play.js';
import { stageOf } from './stage.js';

const play: Play = { agents: "Gardener's", orchestrationType: 'Auto', hasMachineController: false };
const longAgo = '2020-01-01T00:00:00Z';
const earlier = { target: 'earlier', checksum: 'checksum-1', started: longAgo };

describe("when Gardener's agent has replaced ours, its success counts", () => {
  it.each<[string, Partial<Attempt>]>([
    ['if ours began this update', {}],
    ['if ours began an earlier update', earlier],
    ['if ours finished an earlier update', { ...earlier, ended: longAgo }],
  ])('%s', (_, fields) => {
    const stage = stageOf(poolBeforeUpdate({ nodes: 2 }), 'checksum-2');
    const annotate = (key: string, value: string): void =>
      stage.patch('nodes', 'node-01', { metadata: { annotations: { [key]: value } } });
    const order = () => readiness(stage.nodes()[0]!);
    const log: string[] = [];
    annotate(marks.appliedChecksum, 'checksum-1');
    for (let writes = 0; writes < 50 && !order().ready; writes += 1) {
      round(stage, 'ours', play, log, { writes: 1 });
    }
    const { target = '' } = order();
    annotate(
      marks.attempt,
      formatAttempt({
        target,
        checksum: 'checksum-2',
        bootID: 'b1',
        started: stage.now(),
        ...fields,
      }),
    );

    // Gardener's agent writes its checksum after its result, and the controller plans in between.
    stage.patch('nodes', 'node-01', {
      metadata: { labels: { [marks.updateResult]: 'successful' } },
    });
    log.push('updated node-01');
    expect(needsChecksum(stage.world.snapshot())).toBe(true);
    rest(stage, 'ours', play, log);
    expect(complaints(stage, log, 'metal-v2')).toEqual([]);
  });
});
