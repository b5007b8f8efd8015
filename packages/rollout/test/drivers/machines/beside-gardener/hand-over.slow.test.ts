import { expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { poolBeforeUpdate } from '../../../support/pool-builder.js';
import { complaints, type Leader, type Play, rest, round } from './play.js';
import { nameOf, stageOf } from './stage.js';

/**
 * Two rollouts: the first changes hands after so many writes, the second is the new leader's.
 * Undefined once the first is over by then.
 */
function playFrom(first: Leader, play: Play, writes: number): readonly string[] | undefined {
  const stage = stageOf(
    poolBeforeUpdate({ nodes: 2, orchestrationType: play.orchestrationType }),
    'checksum-2',
  );
  for (const node of stage.nodes()) {
    stage.patch('nodes', nameOf(node), {
      metadata: { annotations: { [marks.appliedChecksum]: 'checksum-1' } },
    });
  }
  const log: string[] = [];
  const left = { writes };
  for (let idle = 0; left.writes > 0;) {
    idle = round(stage, first, play, log, left) ? 0 : idle + 1;
    if (idle === 8) return undefined;
  }
  const second = first === 'ours' ? 'theirs' : 'ours';
  const at = log.at(-1);
  rest(stage, second, play, log);
  const problems = complaints(stage, log, 'metal-v2').map(
    (line) => `${line} (handed over after "${at}")`,
  );
  if (problems.length > 0) return problems;
  stage.checksum = 'checksum-3';
  stage.patch('machinedeployments', 'pool-z1', {
    spec: { template: { spec: { class: { name: 'metal-v3' } } } },
  });
  log.length = 0;
  rest(stage, second, play, log);
  return complaints(stage, log, 'metal-v3').map(
    (line) => `${line} (in the next rollout, after "${at}")`,
  );
}

it.each<readonly [Leader, Play]>(
  (['theirs', 'ours'] as const).flatMap((first) =>
    (['ours', "Gardener's"] as const).flatMap((agents) =>
      (['Auto', 'Manual'] as const).flatMap((orchestrationType) =>
        [true, false].map(
          (hasMachineController) =>
            [first, { agents, orchestrationType, hasMachineController }] as const,
        ),
      ),
    ),
  ),
)(
  'whatever the moment, nothing is lost, doubled or left behind when %s is killed (%j)',
  (first, play) => {
    const wrong: string[] = [];
    for (let writes = 1; ; writes += 1) {
      const problems = playFrom(first, play, writes);
      if (problems === undefined) break;
      wrong.push(...problems);
    }
    expect(wrong).toEqual([]);
  },
);
