import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { decideStarts } from '../../../src/core/gates/starts.js';
import { computeGraceTime, missesWindow, windowWarnings } from '../../../src/core/gates/window.js';
import { minute } from '../../../src/objects/time.js';
import { ownedBy, pod } from '../../support/builders.js';
import {
  member,
  minutesAgo,
  now,
  poolContext,
  type PoolTraits,
  progressWith,
} from '../start-builders.js';

/** It is 14:00, and a node takes ten minutes. */
const open = (start: string, end: string) => ({
  window: { start, end },
  expectedNodeDuration: '10m',
});

const slowPod = (minutes: number, { metadata = {}, spec }: Pod = {}): Pod =>
  pod('z', { metadata, spec: { terminationGracePeriodSeconds: minutes * 60, ...spec } });

const a = member('a', 'waiting');
const z = member('z', 'waiting');

describe('the time that the pods of a node take to stop', () => {
  const critical = { spec: { priorityClassName: 'system-node-critical' } };

  it.each<PoolTraits & { rule: string; minutes?: number }>([
    { rule: 'is the longest grace period', pods: [slowPod(5), slowPod(20)], minutes: 20 },
    { rule: 'adds that of critical pods', pods: [slowPod(5, critical), slowPod(20)], minutes: 25 },
    { rule: 'does not count without windows', pods: [slowPod(20)], policy: {} },
    { rule: 'does not count if it is the default', pods: [slowPod(0.5)] },
    {
      rule: 'omits a pod that stays',
      pods: [slowPod(20, { metadata: ownedBy('DaemonSet', 'd') })],
    },
    {
      rule: 'is what a terminating pod has left',
      pods: [slowPod(20, { metadata: { deletionTimestamp: minutesAgo(-5) } })],
      minutes: 5,
    },
    {
      rule: 'ends when the drain deletes the pods',
      pods: [slowPod(20)],
      policy: { ...open('13:00', '15:00'), drainTimeout: '8m', onDrainTimeout: 'force' },
      minutes: 8,
    },
  ])('$rule', ({ minutes, ...pool }) => {
    const grace = computeGraceTime(poolContext({ policy: open('13:00', '15:00'), ...pool }), z);
    expect(grace && grace.time / minute).toBe(minutes);
  });
});

describe('a node with a slow pod', () => {
  interface Row extends PoolTraits {
    readonly rule: string;
    readonly start: readonly string[];
    readonly waitsUntil?: string;
    readonly lateSince?: string;
  }

  it.each<Row>([
    { rule: 'starts if the window stays open for long enough', pods: [slowPod(30)], start: ['z'] },
    {
      rule: 'otherwise waits for the next window',
      pods: [slowPod(60)],
      start: [],
      waitsUntil: '2026-12-02T13:00:00Z',
    },
    { rule: 'lets another node go meanwhile', nodes: [a, z], pods: [slowPod(60)], start: ['a'] },
    {
      rule: 'that fits no window goes first when one opens',
      nodes: [a, z],
      policy: open('13:50', '15:00'),
      start: ['z'],
    },
    {
      rule: 'that fits no window is passed over after 15 minutes',
      policy: open('13:45', '15:00'),
      start: [],
      waitsUntil: '2026-12-02T13:45:00Z',
      lateSince: now,
    },
    {
      rule: 'is not passed over while no slot is free',
      freeSlots: 0,
      start: [],
      waitsUntil: '2026-12-02T13:00:00Z',
    },
    {
      rule: 'that was passed over in an earlier window takes the first free slot',
      progress: { lateSince: minutesAgo(24 * 60) },
      start: ['z'],
    },
  ])('$rule', ({ start, waitsUntil, lateSince, ...pool }) => {
    const defaults = { nodes: [z], pods: [slowPod(600)], policy: open('13:00', '15:00') };
    const starts = decideStarts(poolContext({ ...defaults, ...pool }));

    expect({
      start: starts.start,
      waitsUntil: starts.blocker?.until,
      lateSince: starts.progress?.lateSince,
    }).toEqual({ start, waitsUntil, lateSince });
  });
});

describe('a node that fits no window', () => {
  const context = poolContext({ policy: open('13:00', '15:00'), pods: [slowPod(600)] });

  it.each<{ rule: string; slotSince?: string; misses: boolean }>([
    { rule: 'may use a recent slot', slotSince: minutesAgo(14), misses: false },
    { rule: 'may not use it after 15 minutes', slotSince: minutesAgo(15), misses: true },
    { rule: 'may not use a slot that it has kept', misses: true },
  ])('$rule', ({ slotSince, misses }) => {
    expect(missesWindow(context, progressWith(), z, slotSince)).toBe(misses);
  });

  it.each([
    { rule: 'causes a warning while it waits', node: z, warns: true },
    {
      rule: 'causes a warning during its drain',
      node: member('z', 'updating', { facts: { runsOldVersion: true } }),
      warns: true,
    },
    { rule: 'causes no warning after its drain', node: member('z', 'updating'), warns: false },
  ])('$rule', ({ node, warns }) => {
    const warnings = windowWarnings({ ...context, nodes: [node] }, progressWith());
    expect(warnings).toMatchObject(warns ? [{ code: 'FITS_NO_WINDOW', nodes: ['z'] }] : []);
  });
});
