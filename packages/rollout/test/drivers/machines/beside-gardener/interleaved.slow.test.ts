import { expect, it } from '@jest/globals';
import fc from 'fast-check';
import { marks } from '@gardener-inplace/api';
import { poolBeforeUpdate } from '../../../support/pool-builder.js';
import { originalAgents, ourAgents } from './agents.js';
import { machineController } from './machine-controller.js';
import { ourController } from './our-controller.js';
import { choices, complaints } from './play.js';
import { nameOf, stageOf, type Steps } from './stage.js';

/**
 * Everybody works at the same time: between any two writes of one program another one may write.
 */
function playInterleaved(
  orchestrationType: 'Auto' | 'Manual',
  isOriginal: boolean,
  turns: readonly number[],
): readonly string[] {
  const stage = stageOf(poolBeforeUpdate({ nodes: 2, orchestrationType }), 'checksum-2');
  for (const node of stage.nodes()) {
    stage.patch('nodes', nameOf(node), {
      metadata: { annotations: { [marks.appliedChecksum]: 'checksum-1' } },
    });
  }
  const log: string[] = [];
  const note =
    (what: string) =>
    (node: string): void => {
      log.push(`${what} ${node}`);
    };
  const programs: readonly (() => Steps)[] = [
    () => ourController(stage, true, note('drained')),
    () => machineController(stage, note('drained')),
    () => (isOriginal ? originalAgents : ourAgents)(stage, note('updated')),
    ...(orchestrationType === 'Manual' ? [() => choices(stage)] : []),
  ];
  const running = programs.map((start) => start());
  /** Answers whether the program wrote something. */
  const goOn = (index: number): boolean => {
    const { done, value } = running[index]!.next();
    if (done) running[index] = programs[index]!();
    else log.push(value);
    stage.pass(2);
    return !done;
  };
  for (const turn of turns) goOn(turn % programs.length);
  // Afterwards they take turns, until none has anything to do for longer than a template takes to
  // settle.
  for (let idle = 0, count = 0; idle < 30; count += 1) {
    if (count === 2000) throw new Error(`never comes to rest:\n${log.slice(-40).join('\n')}`);
    idle = programs.map((_, index) => goOn(index)).includes(true) ? 0 : idle + 1;
  }
  return complaints(stage, log, 'metal-v2');
}

it.each([
  ['Auto', false],
  ['Auto', true],
  ['Manual', false],
  ['Manual', true],
] as const)(
  'whoever writes in between, every node is drained and updated once: %s, with Gardener’s agents %s',
  (mode, isOriginal) => {
    fc.assert(
      fc.property(fc.array(fc.nat(3), { minLength: 40, maxLength: 160 }), (turns) => {
        expect(playInterleaved(mode, isOriginal, turns)).toEqual([]);
      }),
      { numRuns: 25, seed: 20_261_224 },
    );
  },
);
