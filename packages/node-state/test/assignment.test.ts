// Agent and controller must agree on which InPlacePools a node obeys, and on what it is claimed
// for.
import { type InPlacePool, marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { assignmentOf } from '../src/agent.js';
import {
  formatRequestTarget,
  formatTarget,
  parseRequestTarget,
  parseTarget,
} from '../src/internal.js';
import { has, nodeWith, type Part } from './nodes.js';

type Spec = Partial<InPlacePool['spec']>;

const pool = (name: string, spec: Spec = {}): InPlacePool => ({
  metadata: { name },
  spec: { nodeSelector: { matchLabels: { rack: 'a' } }, upToDate: ['check'], ...spec },
});
const os = pool('os');
const gpu = pool('gpu');
const elsewhere = pool('elsewhere', { nodeSelector: { matchLabels: { rack: 'b' } } });
const assigned = (pools: readonly InPlacePool[], ...parts: readonly Part[]) =>
  assignmentOf(nodeWith(has.label('rack', 'a'), ...parts), pools);

describe('the pools of a node', () => {
  const unassigned = { pool: undefined, revision: undefined, isClaimed: false };

  it('are none if no selector matches, or if the node has no labels', () => {
    expect(assigned([elsewhere])).toStrictEqual({ ...unassigned, selectedBy: [], obeyed: [] });
    expect(assignmentOf({}, [os])).toStrictEqual({ ...unassigned, selectedBy: [], obeyed: [] });
  });

  it('give it a revision if exactly one selects it', () => {
    const revision = expect.stringMatching(/^pool:os:[0-9a-z]+$/);
    expect(assigned([elsewhere, os])).toStrictEqual({
      pool: os,
      revision,
      isClaimed: false,
      selectedBy: ['os'],
      obeyed: [os],
    });
  });

  it('are sorted by name, and give it no revision if there are several', () => {
    expect(assigned([os, gpu])).toStrictEqual({
      ...unassigned,
      selectedBy: ['gpu', 'os'],
      obeyed: [gpu, os],
    });
  });

  it.each<[string, readonly (string | undefined)[], readonly string[]]>([
    ['one version', ['1.35.1', undefined], ['a', 'b']],
    ['the same version', ['1.35.1', '1.35.1'], ['a', 'b']],
    ['the same version in two spellings', ['1.35.1', 'v1.35.1'], ['a', 'b']],
    ['different versions', ['1.35.1', '1.35.2'], []],
    ['different versions, beside a pool without one', ['1.35.2', undefined, '1.35.1'], ['b']],
    ['three versions of which two agree', ['1.35.1', '1.35.1', '1.36.0'], []],
    ['a version that cannot be compared', ['1.35.1', 'latest'], []],
  ])('are obeyed unless their Kubernetes versions conflict: %s', (_, versions, names) => {
    const pools = versions.map((kubernetesVersion, index) =>
      pool('abc'.charAt(index), kubernetesVersion ? { kubernetesVersion } : {}),
    );
    expect(assigned(pools).obeyed?.map(({ metadata }) => metadata?.name)).toEqual(names);
  });
});

describe('the revision of a pool', () => {
  it.each<[Spec, boolean]>([
    [{ target: 'v2' }, true],
    [{ kubernetesVersion: '1.35.1' }, true],
    [{ upToDate: ['other'] }, true],
    [{ prepare: ['fetch'] }, true],
    [{ apply: ['install'] }, true],
    [{ reboot: 'Always' }, true],
    [{ paused: true, orchestrationType: 'Manual' }, false],
    [{ target: '', prepare: [], apply: [], reboot: 'Never' }, false],
  ])('changes with %j: %s', (spec, changes) => {
    expect(assigned([pool('os', spec)]).revision !== assigned([os]).revision).toBe(changes);
  });

  const { revision = '' } = assigned([os]);

  it.each([
    ['in a round', `${revision}:7`, true, undefined],
    ['on request', `${revision}:7+1`, true, true],
    ['for another revision', 'pool:os:old:7', false, undefined],
    ['on request for another revision', 'pool:os:old:7+1', false, undefined],
    ['by another kind of pool', 'v2', false, undefined],
  ])(
    'is compared with the target of a node that was claimed %s',
    (_, target, isClaimed, isClaimedOnRequest) => {
      const assignment = assigned([os], has.claimFor(target, '12:00:00'));
      expect([assignment.isClaimed, assignment.isClaimedOnRequest]).toEqual([
        isClaimed,
        isClaimedOnRequest,
      ]);
    },
  );
});

describe('a request to update a node', () => {
  it.each(['', 'false', 'no', 'off', '0', ' False '])('is not made by the value %j', (value) => {
    expect(assigned([os], has.annotation(marks.updateRequest, value))).not.toHaveProperty(
      'request',
    );
  });

  it.each([
    ['the only pool', 'true', [os], 'os'],
    ['no pool if several select the node', 'GPU error', [os, gpu], undefined],
    ['no pool if none selects the node', 'true', [], undefined],
    ['the pool that it names', 'pool=os: GPU error', [os, gpu], 'os'],
    ['the pool that it names after the reason', 'GPU error, pool=os', [os, gpu], 'os'],
    ['the pool that it names, although another selects the node', 'pool=gpu', [os], 'gpu'],
    ['the only pool if "pool=" ends another word', 'spool=full', [os], 'os'],
  ])('goes to %s', (_, value, pools, name) => {
    expect(assigned(pools, has.annotation(marks.updateRequest, value)).request).toEqual({
      value,
      pool: name,
    });
  });
});

describe('the target of an InPlacePool', () => {
  const round = { revision: 'pool:metal:1x2y', pool: 'metal', round: 7 };
  const second = { base: 'pool:metal:1x2y:7', count: 2 };

  it('has the revision, the round and the count of requests', () => {
    expect(formatRequestTarget(formatTarget('pool:metal:1x2y', 7), 2)).toBe('pool:metal:1x2y:7+2');
  });

  it.each([
    ['pool:metal:1x2y:7', round, undefined],
    ['pool:metal:1x2y:7+2', round, second],
    ['pool:metal:1x2y:7+2@2026-11-30T12:00:00Z', undefined, second],
    ['pool:metal:1x2y:7+2x', undefined, undefined],
    ['spool:metal:1x2y:7+2', undefined, undefined],
    ['pool:metal:1x2y', undefined, undefined],
    [undefined, undefined, undefined],
  ])('%s has the round %j and the request %j', (target, asRound, asRequest) => {
    expect([parseTarget(target), parseRequestTarget(target)]).toEqual([asRound, asRequest]);
  });
});
