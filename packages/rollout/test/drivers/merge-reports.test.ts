import { describe, expect, it } from '@jest/globals';
import type { NodePoolReport, PoolReport } from '../../src/index.js';
import { mergeConductorReport } from '../../src/internal.js';

interface ReportPart {
  readonly status?: object;
  readonly [field: string]: unknown;
}

/** A report with only the fields that the merge reads. */
const report = ({ status, ...fields }: ReportPart): unknown => ({
  updated: 0,
  failed: 0,
  warnings: [],
  nodes: [],
  poolStatus: { state: 'rolling', counts: { updated: 0 }, ...status },
  ...fields,
});

const merge = (controller: ReportPart, conductor: ReportPart): PoolReport =>
  mergeConductorReport(report(controller) as PoolReport, report(conductor) as NodePoolReport);

describe("the pool's status", () => {
  it.each([
    { controller: 'done', conductor: 'done', shown: 'conductor', isComplete: true },
    { controller: 'done', conductor: 'held', shown: 'conductor', isComplete: false },
    { controller: 'held', conductor: 'done', shown: 'controller', isComplete: false },
    { controller: 'waiting', conductor: 'held', shown: 'controller', isComplete: false },
    { controller: 'rolling', conductor: 'waiting', shown: 'controller', isComplete: false },
    { controller: 'stopped', conductor: 'rolling', shown: 'controller', isComplete: false },
  ])("is the $shown's if the controller is $controller and the conductor $conductor", (row) => {
    const merged = merge(
      { status: { state: row.controller, source: 'controller' } },
      { status: { state: row.conductor, source: 'conductor' } },
    );
    expect(merged).toMatchObject({ poolStatus: { source: row.shown }, isComplete: row.isComplete });
  });

  it('counts as stopped if it needs manual action', () => {
    const merged = merge({ status: { state: 'held', needsPerson: {} } }, {});
    expect(merged.poolStatus.state).toBe('held');
  });

  it('has the lower count of updated nodes, the higher of failed ones, and the checks', () => {
    const checks = [{ name: 'api' }];
    const merged = merge(
      { updated: 3, failed: 0 },
      { failed: 1, checks, status: { counts: { updated: 2 } } },
    );
    expect(merged).toMatchObject({ updated: 2, failed: 1, checks });
  });

  const finished = { cordon: [], pods: [] };
  const toCordon = { cordon: ['a'], pods: [] };
  const toDelete = { cordon: [], pods: [{ name: 'web' }] };

  it.each([
    { controller: undefined, conductor: undefined, shown: undefined },
    { controller: finished, conductor: undefined, shown: finished },
    { controller: finished, conductor: toCordon, shown: toCordon },
    { controller: finished, conductor: toDelete, shown: toDelete },
    { controller: toCordon, conductor: toDelete, shown: toCordon },
  ])('has the first way back with steps left: %j', ({ controller, conductor, shown }) => {
    const merged = merge({ status: { wayBack: controller } }, { status: { wayBack: conductor } });
    expect(merged.poolStatus.wayBack).toBe(shown);
  });
});

describe('a node', () => {
  it.each([
    { controller: 'MANUAL', conductor: 'NO_FREE_SLOT', shown: 'NO_FREE_SLOT' },
    { controller: 'MANUAL', conductor: 'SELECTION', shown: 'MANUAL' },
    { controller: 'READY', conductor: 'NO_FREE_SLOT', shown: 'READY' },
    { controller: 'READY', conductor: 'NODE_WORSE', shown: 'NODE_WORSE' },
    { controller: 'READY', conductor: 'SOAKING', shown: 'SOAKING' },
  ])('waits for $shown if the controller says $controller and the conductor $conductor', (row) => {
    const waitingFor = (code: string) => ({ node: 'a', waitsFor: code, blocker: { code } });
    const merged = merge(
      { nodes: [waitingFor(row.controller)] },
      { nodes: [waitingFor(row.conductor)] },
    );
    expect(merged.nodes).toEqual([waitingFor(row.shown)]);
  });

  it('is Draining if the conductor drains it before its selection', () => {
    const draining = { node: 'a', phase: 'Draining', waitsFor: 'SELECTION' };
    const candidate = { node: 'a', phase: 'Candidate', waitsFor: 'MANUAL' };
    expect(merge({ nodes: [candidate] }, { nodes: [draining] }).nodes).toEqual([draining]);
  });

  it('that is lost is listed once, whether or not it still has a Machine', () => {
    const lost = (node: string) => ({ node, waitsFor: 'NODE_LOST' });
    const merged = merge(
      { nodes: [{ node: '', missingNode: 'a', waitsFor: 'READY' }] },
      { nodes: [lost('a'), lost('b'), { node: 'c', waitsFor: 'SOAKING' }] },
    );
    expect(merged.nodes).toEqual([{ ...lost(''), missingNode: 'a' }, lost('b')]);
  });
});

describe('the warnings', () => {
  it("gain those that only the conductor's Lease shows", () => {
    const inBoth = { code: 'SET_ASIDE', detail: 'node a is set aside' };
    const onlyInLease = { code: 'KEY_IGNORED', detail: 'a key has no effect' };
    const notFromLease = { code: 'POLICY_UNKNOWN', detail: 'the policy is unknown' };
    const merged = merge({ warnings: [inBoth] }, { warnings: [inBoth, onlyInLease, notFromLease] });
    expect(merged.warnings).toEqual([inBoth, onlyInLease]);
  });

  it.each([
    { controllerState: 'done', help: 'conductor' },
    { controllerState: 'stopped', help: 'controller' },
  ])("have the $help's advice if its status is shown", ({ controllerState, help }) => {
    const warning = { code: 'NOTHING_STARTS', detail: 'no pod has started' };
    const merged = merge(
      { status: { state: controllerState }, warnings: [{ ...warning, help: 'controller' }] },
      { warnings: [{ ...warning, help: 'conductor' }] },
    );
    expect(merged.warnings).toEqual([{ ...warning, help }]);
  });
});
