import { describe, expect, it } from '@jest/globals';
import type { Node } from '@gardener-inplace/api';
import { noProgress } from '../../src/core/record/progress.js';
import { type SetAside, setAsideAnnotation } from '../../src/core/record/set-aside.js';
import { type PoolSnapshot, setAsideWrite } from '../../src/index.js';
import { candidate, node, selected, since } from '../support/builders.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';

const now = '2026-12-01T13:00:00.750Z';
const at = '2026-12-01T13:00:00Z';
const repair = { as: 'repair' } as const;
const accepted = { as: 'accepted' } as const;
const inRepair = { ...repair, at: since };

const storing = (entries: object) => ({ [setAsideAnnotation]: JSON.stringify(entries) });

const others = (count: number): object =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`other-${index}`, inRepair]));

interface Case {
  readonly title: string;
  /** Default: `a`. */
  readonly name?: string;
  readonly decision?: SetAside;
  /** Default: `a`, which is idle. */
  readonly nodes?: readonly Node[];
  readonly progress?: object;
  readonly stored?: object;
  /** An error code, `unchanged`, or the entries that are written. */
  readonly expected: string | object;
}

function decide({
  name = 'a',
  decision,
  nodes = [node('a')],
  progress,
  stored = {},
}: Case): unknown {
  const record = JSON.stringify({
    version: 1,
    templateHash: 'v2',
    selected: {},
    progress: { ...noProgress, ...progress },
  });
  const pool = { labels: { rack: '1' }, target: 'v2', record, nodes, policy: {}, options: {} };
  const lease = { metadata: { name: 'firmware', annotations: storing(stored) } };

  const result = setAsideWrite(pool, name, decision, { now, lease });
  if (!result.ok) return result.error.code;
  if (result.value === undefined) return 'unchanged';

  const { body } = result.value as { readonly body: Node };
  return JSON.parse(body.metadata?.annotations?.[setAsideAnnotation] ?? '');
}

describe('a decision about a node', () => {
  const updating = { labels: selected, reason: 'ReadyForUpdate' };
  const track = { name: 'a', uid: 'a', startedAt: since, state: 'updating' };
  const written = { a: { as: 'repair', at, uid: 'a' } };

  it.each<Case>([
    { title: 'is stored with the UID and in whole seconds', decision: repair, expected: written },
    { title: 'needs a known node', name: 'b', decision: repair, expected: 'NODE_UNKNOWN' },
    {
      title: 'may be about a deleted node that the record tracks',
      nodes: [],
      progress: { tracked: [track] },
      decision: repair,
      expected: written,
    },
    {
      title: 'keeps the UID of the earlier entry of a deleted node',
      nodes: [],
      stored: { a: { ...inRepair, uid: 'old' } },
      decision: { as: 'gone' },
      expected: { a: { as: 'gone', at, uid: 'old' } },
    },
    {
      title: 'is not written twice, and an empty reason counts as none',
      stored: { a: inRepair },
      decision: { ...repair, reason: '' },
      expected: 'unchanged',
    },
    {
      title: 'is written again with a new reason, cut to 200 characters',
      stored: { a: inRepair },
      decision: { ...repair, reason: 'x'.repeat(201) },
      expected: { a: { ...written.a, reason: 'x'.repeat(200) } },
    },
    {
      title: 'accepts the last update of a node in service',
      nodes: [node('a', { reason: 'UpdateSuccessful' })],
      decision: accepted,
      expected: { a: { as: 'accepted', at, uid: 'a', updatedAt: since } },
    },
    {
      title: 'cannot accept a cordoned node',
      nodes: [node('a', { cordoned: true })],
      decision: accepted,
      expected: 'NOT_IN_SERVICE',
    },
    {
      title: 'cannot accept a node that needs an update',
      nodes: [node('a', { labels: candidate })],
      decision: accepted,
      expected: 'NOT_IN_SERVICE',
    },
    {
      title: 'is refused while a ready node is being updated',
      nodes: [node('a', updating)],
      progress: { tracked: [track] },
      decision: repair,
      expected: 'UPDATE_RUNNING',
    },
    {
      title: 'is refused once the node is selected for an update',
      nodes: [node('a', { labels: selected })],
      progress: { tracked: [track] },
      decision: repair,
      expected: 'UPDATE_RUNNING',
    },
    {
      title: 'is stored during the update of a node that is not ready',
      nodes: [node('a', { ...updating, ready: false })],
      progress: { tracked: [track] },
      decision: repair,
      expected: written,
    },
    {
      title: 'is stored during an update that the record counts as failed',
      nodes: [node('a', updating)],
      progress: { tracked: [{ ...track, hasFailed: true }] },
      decision: repair,
      expected: written,
    },
    {
      title: 'can be undone during an update',
      nodes: [node('a', updating)],
      progress: { tracked: [track] },
      stored: { a: inRepair },
      expected: {},
    },
    {
      title: 'may be the 50th',
      stored: others(49),
      decision: repair,
      expected: { ...others(49), ...written },
    },
    {
      title: 'must not be the 51st',
      stored: others(50),
      decision: repair,
      expected: 'TOO_MANY_SET_ASIDE',
    },
  ])('$title', (row) => {
    expect(decide(row)).toEqual(row.expected);
  });
});

describe('the write to the Lease of a program', () => {
  it('conflicts if the Lease has changed', () => {
    const pool = {
      labels: {},
      target: 'v2',
      record: undefined,
      nodes: [node('a')],
      policy: {},
      options: {},
    };
    const lease = { metadata: { namespace: 'ops', name: 'os', uid: 'u', resourceVersion: '7' } };

    expect(setAsideWrite(pool, 'a', repair, { now, lease })).toMatchObject({
      value: {
        object: { namespace: 'ops', name: 'os' },
        body: { metadata: { uid: 'u', resourceVersion: '7' } },
      },
    });
  });
});

describe('a decision about a workload', () => {
  const name = 'shop/web';
  const failure = {
    kind: 'Deployment',
    name,
    lastingName: name,
    witness: 'template',
    trouble: 'fails',
    nodes: [],
    seen: 'it crashes',
    seenAt: since,
  };
  const progress = { failedWorkloads: [failure] };
  const stored = { [name]: { as: 'accepted', at, updatedAt: since } };

  it.each<Case>([
    { title: 'needs a failure', decision: accepted, expected: 'NODE_UNKNOWN' },
    { title: 'can only accept it', progress, decision: repair, expected: 'NOT_A_NODE' },
    { title: 'names the accepted failure', progress, decision: accepted, expected: stored },
    { title: 'is not written twice', progress, stored, decision: accepted, expected: 'unchanged' },
    { title: 'can be undone', progress, stored, expected: {} },
  ])('$title', (row) => {
    expect(decide({ ...row, name })).toEqual(row.expected);
  });
});

describe('the next object to write in a pool with Machines', () => {
  interface StoreCase {
    readonly title: string;
    readonly orchestrationType?: 'Auto';
    readonly leader?: PoolSnapshot['leader'];
    readonly inLease?: object;
    readonly inSecondDeployment?: object;
    readonly expected: string | undefined;
  }

  const decided = { 'node-01': inRepair };
  const leader = 'machine-controller-manager';

  it.each<StoreCase>([
    {
      title: "is the record's deployment in an automatic pool",
      orchestrationType: 'Auto',
      expected: 'pool-z1',
    },
    { title: 'is first the Lease in a manual pool', expected: 'inplace-conductor-pool' },
    { title: 'is then the deployment', inLease: decided, expected: 'pool-z1' },
    {
      title: 'is none once both have the decision',
      inLease: decided,
      inSecondDeployment: decided,
      expected: undefined,
    },
    {
      title: 'is no deployment under machine-controller-manager',
      leader,
      inLease: decided,
      expected: undefined,
    },
    {
      title: 'is a deployment with another decision about the node, under any leader',
      leader,
      inLease: decided,
      inSecondDeployment: { 'node-01': { ...inRepair, reason: 'disk' } },
      expected: 'pool-z2',
    },
  ])('$title', (row) => {
    const { orchestrationType = 'Manual', inLease = {}, inSecondDeployment = {} } = row;
    const snapshot = {
      ...withSecondDeployment(orchestrationType, storing(inSecondDeployment)),
      ...(row.leader && { leader: row.leader }),
    };
    const pool = { namespace: 'shoot', name: 'pool', snapshot };
    const lease = { metadata: { annotations: storing(inLease) } };

    const result = setAsideWrite(pool, 'node-01', repair, { now, lease });

    expect(result.ok && result.value?.object.name).toBe(row.expected);
  });

  it('is none if one of the two refuses', () => {
    const snapshot = withSecondDeployment('Manual', {});
    const pool = { namespace: 'shoot', name: 'pool', snapshot };
    const lease = { metadata: { annotations: storing(others(50)) } };

    expect(setAsideWrite(pool, 'node-01', repair, { now, lease })).toMatchObject({
      error: { code: 'TOO_MANY_SET_ASIDE' },
    });
  });

  it('is the only one that knows a deleted node', () => {
    const snapshot = withSecondDeployment('Manual', storing({ deleted: inRepair }));
    const pool = { namespace: 'shoot', name: 'pool', snapshot };

    expect(setAsideWrite(pool, 'deleted', undefined, { now })).toMatchObject({
      value: { object: { name: 'pool-z2' } },
    });
  });
});

/** Builds a pool of two deployments, and gives the second one these annotations. */
function withSecondDeployment(
  orchestrationType: 'Auto' | 'Manual',
  annotations: Record<string, string>,
): PoolSnapshot {
  const snapshot = poolBeforeUpdate({ nodes: 2, zones: 2, orchestrationType });
  const deployments = snapshot.deployments.map((deployment, index) =>
    index === 0 ? deployment : { ...deployment, metadata: { ...deployment.metadata, annotations } },
  );
  return { ...snapshot, deployments };
}
