import { join } from 'node:path';
import { readManifests } from '@gardener-inplace-tests/cluster';
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { leadsTo, type StoredChange } from '../../src/checks/recording.js';
import { verdictChecks } from '../../src/e2e/simulation/rollout/verdicts.js';

const object = (name: string, version: number) => ({
  metadata: { name, resourceVersion: String(version) },
});
const change = (
  type: StoredChange['type'],
  name: string,
  revision: number,
  plural = 'nodes',
): StoredChange => ({
  plural,
  type,
  revision,
  object: object(name, revision),
});

describe('a recording is settled', () => {
  const added = change('ADDED', 'a', 1);
  it.each([
    [
      'if it ends with the stored version',
      [added, change('MODIFIED', 'a', 2)],
      [object('a', 2)],
      true,
    ],
    ['if it has seen the deletion', [added, change('DELETED', 'a', 2)], [], true],
    ['whatever other kinds do', [added, change('ADDED', 'b', 2, 'pods')], [object('a', 1)], true],
    ['not before it has seen an update', [added], [object('a', 2)], false],
    ['not before it has seen a deletion', [added], [], false],
    ['not before it has seen a creation', [], [object('a', 1)], false],
  ])('%s', (_, changes, stored, expected) =>
    expect(leadsTo(changes, 'nodes', stored)).toBe(expected),
  );
});

describe('without knowing who wrote, the verdicts find', () => {
  const node = (
    revision: number,
    name: string,
    annotations: object,
    spec = {},
    pool = 'workers',
  ): StoredChange => ({
    ...change('MODIFIED', name, revision),
    object: {
      metadata: { name, labels: { [marks.pool]: pool }, annotations },
      spec,
    } as StoredChange['object'],
  });
  const claim = { [marks.target]: 'hash' };
  const names = Array.from({ length: 12 }, (_, index) => `n${index}`);
  const released = names.map((name, index) => node(100 + index, name, {}));

  it.each([
    ['Availability', names.map((name, index) => node(index, name, claim))],
    ['Order', [node(1, 'n0', claim, { unschedulable: true }), node(2, 'n0', claim)]],
  ])('a violation of %s that was over by the end', async (invariant, history) => {
    const changes = [...history, ...released, node(200, 'g0', {}, {}, 'gpu')];
    const recording = {
      changes: () => changes,
      settled: () => Promise.resolve(changes),
      ended: Promise.resolve(),
    };
    const manifests = await readManifests(
      join(import.meta.dirname, '../../../../examples/quickstart'),
    );
    const failed: string[] = [];
    for await (const { title, problems } of verdictChecks(manifests, recording, 0)) {
      if (problems.length > 0) failed.push(title);
    }
    expect(failed.filter((title) => title.startsWith('kept'))).toEqual([
      expect.stringContaining(`kept: ${invariant}`),
    ]);
  });
});
