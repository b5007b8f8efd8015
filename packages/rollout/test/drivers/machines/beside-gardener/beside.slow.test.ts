import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { transitionFor } from '@gardener-inplace/node-state';
import { encodeEffects } from '@gardener-inplace/node-state/marks';
import { explain, planPool } from '../../../../src/index.js';
import { poolBeforeUpdate } from '../../../support/pool-builder.js';
import { complaints, type Play, rest, round } from './play.js';
import { nameOf, prefix, type Stage, stageOf } from './stage.js';

const startedAt = (orchestrationType: 'Auto' | 'Manual' = 'Auto'): Stage => {
  const stage = stageOf(poolBeforeUpdate({ nodes: 2, orchestrationType }), 'checksum-2');
  for (const node of stage.nodes()) {
    stage.patch('nodes', nameOf(node), {
      metadata: { annotations: { [marks.appliedChecksum]: 'checksum-1' } },
    });
  }
  return stage;
};

/** A configuration that does not change after the template is believed ten minutes later. */
function restLong(stage: Stage, play: Play, log: string[]): void {
  rest(stage, 'ours', play, log);
  stage.pass(600);
  rest(stage, 'ours', play, log);
}

describe("beside a provider's machine controller", () => {
  it.each([
    ['Auto', 'mark-ready', 'is cordoned'],
    ['Manual', 'is cordoned', 'mark-ready'],
  ] as const)(
    'of pools that select %s only one program drains',
    (orchestrationType, one, other) => {
      const stage = startedAt(orchestrationType);
      const log: string[] = [];
      rest(stage, 'ours', { agents: 'ours', orchestrationType, hasMachineController: true }, log);
      expect(complaints(stage, log, 'metal-v2')).toEqual([]);
      expect(log.filter((line) => line.includes(one)).length).toBeGreaterThan(1);
      expect(log.filter((line) => line.includes(other))).toEqual([]);
    },
  );

  it('explain says who drains a node that a user selected', () => {
    const stage = startedAt('Manual');
    const play: Play = { agents: 'ours', orchestrationType: 'Auto', hasMachineController: false };
    for (const _ of ['the new set', 'candidates']) {
      round(stage, 'ours', play, [], { writes: Infinity });
    }
    stage.patch('nodes', 'node-01', {
      metadata: { labels: { [`${prefix}/selected-for-update`]: 'true' } },
    });
    stage.tell('node-01', 'SelectedForUpdate');
    const report = explain(
      { ...stage.world.snapshot(), isMachineControllerRunning: true },
      {},
      stage.now(),
    );
    expect(report.nodes[0]).toMatchObject({
      waitsFor: 'MACHINE_CONTROLLER',
      detail: expect.stringContaining('is draining it'),
    });
  });
});

describe("with Gardener's own node agent", () => {
  const play: Play = {
    agents: "Gardener's",
    orchestrationType: 'Auto',
    hasMachineController: true,
  };

  it.each(['the template', 'the configuration'])(
    'a newer image that is asked for at any moment is reached, where %s comes first',
    (first) => {
      const wrong: string[] = [];
      for (let writes = 1; ; writes += 1) {
        const stage = startedAt();
        const log: string[] = [];
        const left = { writes };
        let idle = 0;
        while (left.writes > 0 && idle < 8) {
          idle = round(stage, 'ours', play, log, left) ? 0 : idle + 1;
        }
        if (idle === 8) break;
        const changes = [
          (): void =>
            stage.patch('machinedeployments', 'pool-z1', {
              spec: { template: { spec: { class: { name: 'metal-v3' } } } },
            }),
          (): void => {
            stage.checksum = 'checksum-3';
          },
        ];
        for (const change of first === 'the template' ? changes : changes.reverse()) {
          change();
          round(stage, 'ours', play, log, { writes: Infinity });
        }
        const at = log.length;
        restLong(stage, play, log);
        // Some nodes were updated before.
        wrong.push(
          ...complaints(stage, log, 'metal-v3', [1, 2]).map(
            (line) => `${line} (asked for after "${log[at - 1]}")`,
          ),
        );
      }
      expect(wrong).toEqual([]);
    },
  );

  it('a template that changes nothing on the nodes needs no order', () => {
    const stage = startedAt();
    stage.checksum = 'checksum-1';
    const log: string[] = [];
    restLong(stage, play, log);
    expect(complaints(stage, log, 'metal-v2', [0, 1])).toEqual([]);
    expect(log.filter((line) => line.startsWith('updated'))).toEqual([]);
  });

  it('a retry takes away what keeps the agent from running the update command again', () => {
    const annotations = {
      [marks.updatingOsVersion]: '1592.4.0',
      [marks.updateFailedReason]: 'rolled back',
    };
    const labels = {
      [marks.candidate]: 'true',
      [marks.selected]: 'true',
      [marks.updateResult]: 'failed',
    };
    const retry = transitionFor('Failed', 'retry-requested', 'user')!;
    const context = { vocabulary: 'shipped', now: '2026-11-30T12:00:00Z', owner: 'us' } as const;
    expect(
      encodeEffects({ metadata: { labels, annotations } }, retry.then, context)?.body,
    ).toMatchObject({
      metadata: {
        annotations: { [marks.updatingOsVersion]: null, [marks.updateFailedReason]: null },
        labels: { [marks.updateResult]: null },
      },
    });
  });
});

it.each([marks.gardenletNeedsDrain, marks.gardenletDrainStart])(
  'a node with %s is gardenlet’s',
  (annotation) => {
    const stage = startedAt();
    stage.patch('nodes', 'node-01', { metadata: { annotations: { [annotation]: 'true' } } });
    rest(
      stage,
      'ours',
      { agents: 'ours', orchestrationType: 'Auto', hasMachineController: false },
      [],
    );
    const [left, updated] = stage.nodes();
    expect(Object.keys(left?.metadata?.labels ?? {})).toEqual(['topology.kubernetes.io/zone']);
    expect(updated?.metadata?.annotations?.[marks.appliedChecksum]).toBe('checksum-2');
    expect(explain(stage.world.snapshot(), {}, stage.now()).nodes[0]?.waitsFor).toBe('GARDENLET');
    expect(
      planPool(stage.world.snapshot(), {}, stage.now()).filter(
        ({ subject }) => subject === 'Node/node-01',
      ),
    ).toEqual([]);
  },
);
