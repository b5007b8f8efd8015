import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { forecastConductor, holdPatch, planRollout, type PoolPolicy, stagingOf } from '../../src/index.js';
import { pod } from '../support/pool-builder.js';
import { AnyPool, drivers, job, nameOf } from './closing-pools.js';

// Closed nodes, windows, staging, checks and hooks in one rollout.

const url = 'https://ceph.example';
const checks = [{ name: 'calm', url, when: 'before' }] as const;
const hooks = [{ name: 'noout', url }] as const;
const window = { start: '12:00', end: '14:00' };
const hours = 60;

const slow = (each: Pod, minutes: number): Pod => ({ ...each, spec: { ...each.spec, terminationGracePeriodSeconds: minutes * 60 } });

/** A pool with agents that stage, and a caller that answers one call at a time. */
class MixedPool extends AnyPool {
  isCheckOpen = true;
  /** Each hook that was called, as the node's number and the event. */
  readonly hooks: string[] = [];

  override step(most?: number): boolean {
    const hasChanged = super.step(most);
    const call = this.calls().find(({ id }) => this.answers[id]?.at !== this.now());
    if (call === undefined) return hasChanged;
    if (call.kind === 'hook') this.hooks.push(`${call.node.at(-1)} ${call.outcome ?? call.when}`);
    this.answers = { ...this.answers, [call.id]: { isOk: call.kind === 'hook' || this.isCheckOpen, detail: 'answered', at: this.now() } };
    return true;
  }

  stage(state: 'waiting' | 'staged', ...numbers: readonly number[]): this {
    const report = JSON.stringify({ state, checksum: 'new', os: state === 'waiting' ? 'wanted' : 'begun' });
    for (const number of numbers) this.patch(number, { metadata: { annotations: { [marks.staging]: report } } });
    return this;
  }

  asked = (): readonly unknown[] => this.nodes().flatMap((node) => (stagingOf(node).request ? [node.metadata?.name] : []));
}

describe.each(drivers)('features together (%s)', (driver) => {
  const poolOf = (size: number, pods: readonly Pod[], policy: PoolPolicy): MixedPool =>
    new MixedPool(driver, size, pods, { podHoldTimeout: '30m', expectedNodeDuration: '10m', ...policy });

  it.each([
    ['the rest of the window', 90],
    ['any window', 115],
  ])('a closed node whose grace period does not fit %s takes pods, and is closed in time for the next one', (_, grace) => {
    const pool = poolOf(1, [slow(job(1), grace)], { window });
    expect([pool.after(0), pool.after(30), pool.after(70), pool.after(21 * hours + 49)]).toEqual(['closed 1', '', '', '']);
    expect([pool.after(1), pool.after(29), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it('a closed node that misses the window leaves its slot to one that fits', () => {
    const pool = poolOf(2, [slow(job(1), 90), job(2)], { window });
    expect([pool.after(0), pool.after(30), pool.after(30)]).toEqual(['closed 1', 'closed 2', 'away 2']);
  });

  it('a node that fits the window is closed before one that does not', () => {
    const pool = poolOf(2, [job(1), slow(pod('database', nameOf(1)), 90), job(2)], { window });
    expect(pool.after(30)).toBe('closed 2');
  });

  it.each<[string, PoolPolicy, readonly string[]]>([
    ['checks', { checks }, []],
    ['hooks', { hooks }, ['1 before', '2 before']],
  ])('a wave stays whole although its %s answer one after the other', (_, policy, called) => {
    const pool = poolOf(3, [], { maxUnavailable: 2, pauseBetweenWaves: '1h', ...policy });
    expect([pool.after(0), pool.hooks]).toEqual(['away 12', called]);
  });

  it('a job that lands between the record and the claim of its node gets its time', () => {
    const pool = poolOf(1, [{ ...job(1), status: { phase: 'Succeeded' } }], {});
    pool.admits = ({ resource }) => resource.kind !== 'Node' || pool.node(1).metadata?.labels?.[marks.candidate] === undefined;
    expect(pool.after(0)).toBe('');
    pool.world.change('pods', 'job-1', { status: { phase: 'Running' } });
    pool.admits = () => true;
    expect([pool.after(5), pool.after(29), pool.after(1)]).toEqual(['closed 1', 'closed 1', 'away 1']);
  });

  it('a node is staged, closed, checked and announced in that order, and keeps no mark', () => {
    const pool = poolOf(1, [job(1)], { checks, hooks, window }).stage('waiting', 1);
    expect([pool.after(0), pool.stage('staged', 1).after(0)]).toEqual(['', 'closed 1']);
    pool.isCheckOpen = false;
    expect([pool.endJob(1).after(10), pool.hooks.length]).toEqual(['closed 1', 0]);
    pool.isCheckOpen = true;
    expect([pool.after(10), pool.report(1).after(10), pool.hooks]).toEqual(['away 1', '', ['1 before', '1 updated']]);
    expect([pool.node(1).spec?.taints ?? [], pool.asked()]).toEqual([[], []]);
  });

  it('a hold opens a closed node that waits for a check, and the next node gets its whole timeout', () => {
    const pool = poolOf(2, [job(1), job(2)], { checks });
    pool.isCheckOpen = false;
    expect([pool.after(0), pool.after(40), pool.patch(1, holdPatch({})).after(0)]).toEqual(['closed 1', 'closed 1', 'closed 2']);
    pool.isCheckOpen = true;
    expect([pool.after(29), pool.after(1)]).toEqual(['closed 2', 'away 2']);
  });
});

it.each(['machines', 'manual'] as const)('the forecast (%s) closes a node with a slow job in time for the next window', (driver) => {
  const pool = new AnyPool(driver, 1, [slow(job(1), 90)], { window, podHoldTimeout: '30m', expectedNodeDuration: '10m' });
  const given = [pool.policy, { now: pool.now(), minutesPerNode: 10 }] as const;
  const { waves } = driver === 'manual' ? forecastConductor(pool.snapshot(), ...given) : planRollout(pool.world.snapshot(), ...given);
  expect(waves).toEqual([{ afterMinutes: 24 * hours, nodes: ['node-01'] }]);
});
