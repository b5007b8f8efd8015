import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { Starts } from '../../../src/core/outcome.js';
import { noProgress, type RolloutProgress } from '../../../src/core/record/progress.js';
import { planReleases, releaseInAnyPhase } from '../../../src/core/steps/release.js';
import { blocked } from '../../../src/objects/blocker.js';
import { node, selected, since } from '../../support/builders.js';
import {
  acknowledged,
  annotated,
  changed,
  draining,
  outcomeOf,
  ready,
  rolloutIn,
  type Situation,
  succeeded,
} from './update-builders.js';

/** Unless a row says otherwise, the driver has confirmed and stored the success. */
function release({ driver, ...situation }: Partial<Situation>) {
  const rollout = rolloutIn({
    node: acknowledged,
    driver: {
      judgeSuccess: () => ({ is: 'confirmed', target: 'v2' }),
      hasStored: () => true,
      ...driver,
    },
    ...situation,
  });
  return outcomeOf(planReleases(rollout));
}

const recordWith = (progress: Partial<RolloutProgress>) => ({
  templateHash: 'v2',
  selected: {},
  progress: { ...noProgress, ...progress },
});

const newTaint = changed(acknowledged, { taint: 'x', annotations: { [marks.taintsBefore]: '' } });
const baseline = recordWith({
  tracked: [{ name: 'a', uid: 'a', startedAt: since, state: 'updating', baseline: 0 }],
  baselines: [{ unready: [], node: {} }],
} as unknown as Partial<RolloutProgress>);

describe('a node', () => {
  it.each<Partial<Situation> & { rule: string; isReleased: boolean }>([
    { rule: 'is released once its success is acknowledged and stored', isReleased: true },
    { rule: 'waits while it has no result', node: draining, isReleased: false },
    { rule: 'waits while it has its ready mark', node: succeeded, isReleased: false },
    {
      rule: 'waits until the driver confirms the success',
      driver: { judgeSuccess: () => ({ is: 'unconfirmed' }) },
      isReleased: false,
    },
    {
      rule: 'waits until the driver has stored the success',
      driver: { hasStored: () => false },
      isReleased: false,
    },
    {
      rule: 'stays cordoned while it is being deleted',
      member: { isBeingDeleted: true },
      isReleased: false,
    },
    {
      rule: 'waits until it is Ready',
      node: changed(acknowledged, { ready: false }),
      isReleased: false,
    },
    {
      rule: 'waits while its kubelet is silent',
      rollout: {
        cluster: {
          nodes: [],
          heartbeats: { a: { isSilent: true, renewTime: since, seenAt: since, readAt: since } },
        },
      },
      isReleased: false,
    },
    {
      rule: 'waits for a taint that appeared during its update',
      node: newTaint,
      isReleased: false,
    },
    {
      rule: 'does not wait for a taint that it had before',
      node: annotated(newTaint, { [marks.taintsBefore]: 'x' }),
      isReleased: true,
    },
    {
      rule: 'does not wait for a new taint if it has a baseline',
      node: newTaint,
      rollout: { record: baseline },
      isReleased: true,
    },
    {
      rule: 'does not wait for a taint if it has no claim',
      node: {
        labels: { ...selected, [marks.updateResult]: 'successful' },
        taint: marks.criticalComponentsTaint,
      },
      isReleased: true,
    },
  ])('$rule', ({ isReleased, ...situation }) => {
    expect(release(situation)?.kind).toBe(isReleased ? 'release' : undefined);
  });
});

describe('a release', () => {
  it('uncordons the node, and remembers its update', () => {
    expect(release({})).toMatchObject({
      labels: { [marks.candidate]: null, [marks.updateResult]: null },
      annotations: { [marks.target]: null, [marks.lastUpdate]: `v2@${since}` },
    });
    expect(release({})?.spec).toEqual({ unschedulable: false });
  });

  it('adds the taint of taintAfterUpdate in the same patch', () => {
    expect(release({ policy: { taintAfterUpdate: true } })?.spec).toEqual({
      unschedulable: false,
      taints: [{ key: marks.criticalComponentsTaint, effect: 'NoSchedule' }],
    });
  });

  const canary = (soaking: readonly string[]) => ({
    record: recordWith({ canaries: ['a'] }),
    starts: () => ({ soaking }) as Starts,
  });

  it.each<Partial<Situation> & { rule: string; isProtected: boolean }>([
    { rule: 'ends the protection from the autoscaler', isProtected: false },
    { rule: 'keeps it for a soaking canary', rollout: canary(['a']), isProtected: true },
    {
      rule: 'ends it if the record names no canary',
      rollout: { ...canary(['a']), record: recordWith({}) },
      isProtected: false,
    },
    { rule: 'ends it for a canary whose soak is over', rollout: canary([]), isProtected: false },
    {
      rule: 'keeps it if the driver wants that',
      driver: { isProtected: () => true },
      isProtected: true,
    },
    {
      rule: 'keeps it while the pool cannot be read',
      driver: { unreadable: blocked('UNREADABLE', 'malformed') },
      isProtected: true,
    },
  ])('$rule', ({ isProtected, ...situation }) => {
    const annotation = marks.autoscalerScaleDownDisabledByUs;
    const { annotations } = release({
      node: annotated(acknowledged, { [annotation]: 'true' }),
      ...situation,
    })!;
    expect(annotations?.[annotation]).toBe(isProtected ? undefined : null);
  });
});

describe('a node that has left the pool', () => {
  it.each([
    {
      rule: 'loses its ready mark before its cordon',
      traits: ready,
      expected: { labels: { [marks.readyForUpdate]: null }, spec: undefined },
    },
    {
      rule: 'is uncordoned if it has no ready mark',
      traits: draining,
      expected: { labels: { [marks.candidate]: null }, spec: { unschedulable: false } },
    },
  ])('$rule', ({ traits, expected }) => {
    const decision = releaseInAnyPhase(rolloutIn({ node: {} }), node('b', traits), 'it left');
    expect(outcomeOf([decision])).toMatchObject(expected);
  });
});
