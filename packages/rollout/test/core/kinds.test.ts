// What the traits of each kind of pool make the core do.
import { describe, expect, it } from '@jest/globals';
import { cannotNoticeFix } from '../../src/core/gates/fixes.js';
import { decideStarts } from '../../src/core/gates/starts.js';
import { type PoolKind, poolKinds } from '../../src/core/kinds.js';
import { updateReasonInPool } from '../../src/core/status/reasons.js';
import { pod } from '../support/builders.js';
import { stoppedPool } from './gates/stop-builders.js';
import { member, minutesAgo, now, poolContext } from './start-builders.js';
import { pool } from './steps/selection-builders.js';

const nodes = [member('a', 'waiting')];

const listKinds = (hasBehavior: (kind: PoolKind) => boolean): readonly string[] =>
  Object.entries(poolKinds)
    .filter(([, kind]) => hasBehavior(kind))
    .map(([name]) => name);

describe('of all kinds of pool', () => {
  it('only Machines drain a pod without a controller at once', () => {
    const pods = [pod('a', { metadata: { ownerReferences: [] } })];
    const starts = (kind: PoolKind) => decideStarts(poolContext({ kind, nodes, pods })).start;

    expect(listKinds((kind) => starts(kind).length > 0)).toEqual(['machines']);
  });

  it('only conductors keep the wait of a closed node that lacks its taint', () => {
    const annotations = { 'inplace.gardener.cloud/do-not-disturb': 'true' };
    const pods = [pod('a', { metadata: { annotations }, spec: { restartPolicy: 'Never' } })];
    const progress = { closed: [{ name: 'a', since: minutesAgo(10) }] };
    const closedSince = (kind: PoolKind) =>
      decideStarts(poolContext({ kind, nodes, pods, progress })).progress?.closed?.[0]?.since;

    expect(listKinds((kind) => closedSince(kind) !== now)).toEqual([
      'conductor',
      'selectingConductor',
    ]);
  });

  it('only conductors need an updated node to notice a fix', () => {
    const missesFix = (kind: PoolKind): boolean => {
      const observation = stoppedPool({ kind, nodes });
      return cannotNoticeFix(observation, observation.stops[0]!);
    };

    expect(listKinds(missesFix)).toEqual(['conductor', 'selectingConductor']);
  });

  it('only an InPlacePool remembers its health between rollouts', () => {
    const done = [member('a', 'done', { ready: false })];
    const memory = { ill: { a: '' } };
    const remembers = (kind: PoolKind): boolean =>
      decideStarts(poolContext({ kind, nodes: done, memory })).memory !== undefined;

    expect(listKinds(remembers)).toEqual(['inPlacePool']);
  });

  it('only planNodes does not speak of a node agent', () => {
    const cause = (kind: PoolKind) => updateReasonInPool(pool({ kind }), nodes[0]!).cause;

    expect(listKinds((kind) => cause(kind) !== 'waiting for the node agent')).toEqual(['nodes']);
  });
});
