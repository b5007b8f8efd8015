// What a node does before its drain: it stages the update, and is closed until its jobs finish.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import { planClosings, planOpenings } from '../../../src/core/steps/closing.js';
import { planStaging } from '../../../src/core/steps/staging.js';
import {
  member,
  type MemberTraits,
  now,
  patchOf,
  pool,
  type PoolTraits,
  progress,
  refusingWrites,
  secondsAgo,
  slot,
} from './selection-builders.js';

describe('a request to stage', () => {
  const report = { [marks.staging]: '{"state":"waiting","checksum":"c"}' };
  const request = (ageSeconds: number, owner = 'us') => ({
    [marks.stagingRequest]: JSON.stringify({ owner, checksum: 'c', since: secondsAgo(ageSeconds) }),
  });
  const asked = (ageSeconds: number) => ({ annotations: { ...report, ...request(ageSeconds) } });
  const waiting = { annotations: report };
  const starts = { toStage: ['a'] };
  const recurring = poolKinds.inPlacePool;
  const made = '{"owner":"us","checksum":"c","since":"2026-12-01T12:10:00Z"}';
  const withdrawn = '{"owner":"us","checksum":"withdrawn","since":"2026-12-01T12:10:00Z"}';

  it.each<PoolTraits & { rule: string; written: string | null | undefined }>([
    { rule: 'is made if the gates name the node', member: waiting, starts, written: made },
    { rule: 'is not made otherwise', member: waiting, written: undefined },
    { rule: 'is not made twice', member: asked(5), starts, written: undefined },
    {
      rule: 'is not made once the node has a slot',
      member: waiting,
      slot: slot(),
      starts,
      written: undefined,
    },
    { rule: 'is not made to an agent that does not report', starts, written: undefined },
    {
      rule: 'is removed if the report is gone',
      member: { annotations: request(5) },
      written: null,
    },
    {
      rule: "stays if it is another owner's",
      member: { annotations: request(5, 'them') },
      written: undefined,
    },
    {
      rule: 'is removed once the node is updated and idle',
      member: { ...asked(5), labels: {}, facts: { isUpdated: true } },
      written: null,
    },
    {
      rule: 'stays until an updated node is released',
      member: { ...asked(5), facts: { isUpdated: true } },
      written: undefined,
    },
    {
      rule: 'stays on an idle node that is outdated',
      member: { ...asked(5), labels: {} },
      written: undefined,
    },
    {
      rule: 'is withdrawn in a recurring pool after a minute without an answer',
      member: asked(60),
      kind: recurring,
      written: withdrawn,
    },
    { rule: 'is not withdrawn earlier', member: asked(59), kind: recurring, written: undefined },
    { rule: 'is not withdrawn in another pool', member: asked(60), written: undefined },
  ])('$rule', ({ written, ...traits }) => {
    const [decision] = planStaging(pool(traits));
    expect(patchOf(decision?.writes)?.metadata?.annotations?.[marks.stagingRequest]).toBe(written);
  });

  it('uses the annotation that the driver names', () => {
    const driver = { requestKeyOf: () => 'request-of-pool' };
    const [decision] = planStaging(pool({ member: waiting, starts, driver }));
    expect(patchOf(decision?.writes)?.metadata?.annotations).toEqual({ 'request-of-pool': made });
  });

  it.each([
    { rule: 'relies on the nodes that the gates rely on', reliesOn: ['b'], expected: ['b'] },
    { rule: 'names no nodes if there are none', reliesOn: [], expected: undefined },
  ])('$rule', ({ reliesOn, expected }) => {
    const [decision] = planStaging(pool({ member: waiting, starts: { ...starts, reliesOn } }));
    expect(decision?.reliesOn).toEqual(expected);
  });
});

const closedBy = (value: string): MemberTraits => ({
  taints: [{ key: marks.closed, value, effect: 'NoSchedule' }],
});
const listedAsClosed = (name: string) => progress({ closed: [{ name, since: now }] });

describe('a node that the progress lists as closed', () => {
  const grantTo = (name: string) => ({ member: member({}, name), slot: slot(), writes: [] });

  it.each<PoolTraits & { rule: string; claimed?: string[]; tainted: string[] }>([
    {
      rule: 'is tainted, unlike the others',
      context: { nodes: [member(), member({}, 'b')] },
      tainted: ['Node/a'],
    },
    { rule: 'is not tainted twice', member: closedBy('them'), tainted: [] },
    { rule: 'is not tainted if it is claimed now', claimed: ['b', 'a'], tainted: [] },
    { rule: 'is tainted if another node is claimed', claimed: ['b'], tainted: ['Node/a'] },
    { rule: 'is not tainted if it refuses writes', context: refusingWrites, tainted: [] },
  ])('$rule', ({ claimed = [], tainted, ...traits }) => {
    const selection = { progress: listedAsClosed('a'), grants: claimed.map(grantTo) };
    expect(planClosings(pool(traits), selection).map(({ subject }) => subject)).toEqual(tainted);
  });
});

describe('a closed node', () => {
  it.each<PoolTraits & { rule: string; isOpened: boolean }>([
    {
      rule: 'is opened once it no longer waits',
      starts: { progress: listedAsClosed('b') },
      isOpened: true,
    },
    { rule: "keeps another owner's taint", member: closedBy('them'), isOpened: false },
    {
      rule: 'stays closed while it waits for its jobs',
      starts: { progress: listedAsClosed('a') },
      isOpened: false,
    },
    { rule: 'stays closed if it starts now', starts: { start: ['a'] }, isOpened: false },
    { rule: 'stays closed between its slot and its cordon', slot: slot(), isOpened: false },
    {
      rule: 'is opened after its cordon',
      member: { ...closedBy('us'), cordoned: true },
      slot: slot(),
      isOpened: true,
    },
    {
      rule: 'is opened if a pause delays its cordon',
      slot: slot(),
      context: { isPaused: true },
      isOpened: true,
    },
  ])('$rule', ({ isOpened, ...traits }) => {
    expect(planOpenings(pool({ member: closedBy('us'), ...traits })).length > 0).toBe(isOpened);
  });
});
