// Each case blocks a drain of the real controller, does what the plugin says, and sees the node
// updated.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from '@jest/globals';
import { obstacles } from './obstacles.js';
import { remedies, type Remedy } from './remedies.js';
import { drained, startWorld, type World } from './world.js';

let world: World | undefined;
afterEach(async () => {
  await world?.stop();
  world = undefined;
});

const cases = obstacles.flatMap((obstacle) => obstacle.ways.map((way) => ({ ...obstacle, way })));

it.each(cases)(
  '$title: $way ends $code',
  async ({ code, finding, before, policy = {}, during, ways, way }) => {
    world = await startWorld();
    for (const step of before) {
      await step(world);
      await world.pass(0.5);
    }
    const checked = finding && (await world.inplace(`drain-check ${drained}`));
    await world.beginRollout(policy);
    await world.pass(1);
    await during?.(world);
    await world.pass(3);
    expect(world.isUpdated()).toBe(false);

    const status = await world.inplace('status');
    const explained = await world.inplace(`explain ${drained}`);
    expect(status).toContain(`${code}: ${drained}`);
    // The notes of `explain` repeat drain-check, and must not stand in for the node's own reason.
    const reason =
      explained.split(/\n(?! {4}- )/).find((line) => line.startsWith(`  ${code}: `)) ?? explained;
    expect(reason).toMatch(new RegExp(`^ {2}${code}: `));
    const findingText =
      checked?.split('\n\n').find((block) => block.includes(`${finding}: `)) ?? checked;
    if (findingText !== undefined) expect(findingText).toContain(`${finding}: `);

    const texts = [status, reason, ...(findingText === undefined ? [] : [findingText])];
    const mayAddReplicas = ways.flat().includes('addReplicas');
    if (!mayAddReplicas) {
      expect(texts.filter((text) => /(add|at least \d+) replicas/.test(text))).toEqual([]);
    }
    for (const name of way) {
      const { words, act }: Remedy = remedies[name];
      for (const text of texts) expect(text).toMatch(words);
      const [groups = [], ...others] = texts.map((text) => words.exec(text)!.slice(1));
      for (const otherGroups of others) expect(otherGroups).toEqual(groups);
      await act(world, ...groups);
    }
    // Far less than any timeout or backoff that would end the block by itself.
    await world.until(world.isUpdated, 10);
  },
);

const noObstacles = [
  // These end by themselves.
  'ASKING',
  'DRAIN',
  'DRAIN_GIVEN_UP',
  'LEAVING_LOAD_BALANCERS',
  'LONG_GRACE_PERIOD',
  'MACHINE_CONTROLLER',
  'QUEUED',
  // These let the drain go on.
  'BARE_POD',
  'DO_NOT_DISTURB',
  'LOCAL_DATA',
  'MISSING_FEATURES',
  'RUNNING_JOB',
  'SINGLE_REPLICA',
];

/** The codes under "The drain" in the table of codes, and all that the drain and its gates name. */
function codesOfDrains(): readonly string[] {
  const source = join(import.meta.dirname, '../../../../rollout/src');
  const read = (file: string): string => readFileSync(join(source, file), 'utf8');
  const [section = ''] = /\/\/ The drain\.\n.*?\n\n/s.exec(read('objects/blocker-codes.ts')) ?? [];
  const drainFiles =
    /^(drain\/.*|core\/steps\/drain(-.*)?|core\/gates\/(budgets|budget-waits|canceled-drains|closing))\.ts$/;
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) =>
    drainFiles.test(file),
  );
  const named = files.flatMap((file) => read(file).match(/(?<=')[A-Z][A-Z_]{3,}(?=')/g) ?? []);
  return [...new Set([...(section.match(/(?<=^ {2})[A-Z_]+(?=:)/gm) ?? []), ...named])];
}

it('has an obstacle for every code of a drain', () => {
  const covered = new Set(
    obstacles.flatMap(({ code, finding }) => (finding === undefined ? [code] : [code, finding])),
  );
  expect(codesOfDrains().toSorted()).toEqual([...covered, ...noObstacles].toSorted());
});
