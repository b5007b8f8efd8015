// Leases, Nodes, orders and plans for the tests of what `runNodeRollout` decides.
import { marks, type Node } from '@gardener-inplace/api';
import type { Attempt } from '@gardener-inplace/node-state/agent';
import type { NodesPlan, PoolStatus } from '../../src/index.js';
import type { UpdateOrder } from '../../src/replicas/attempts.js';

/** Adds the common prefix to annotations such as `{ target: 'v2' }`. */
export const prefixed = <T>(annotations: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(
    Object.entries(annotations).map(([key, value]) => [
      `inplace.gardener.cloud/nodes-${key}`,
      value,
    ]),
  );

export const lease = (annotations: Readonly<Record<string, string>>) => ({
  metadata: { resourceVersion: '1', annotations: prefixed(annotations) },
});

const claimedAt = '2026-12-01T12:00:00Z';
export const now = Date.parse('2026-12-01T12:10:00Z');

export const attempt: Attempt = { target: 'v2', bootID: 'boot', started: '2026-12-01T12:05:00Z' };
export const laterAttempt: Attempt = { ...attempt, started: '2026-12-01T12:07:00Z' };

interface NodeTraits {
  readonly attempt?: Attempt;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly host?: string;
  readonly isCordoned?: boolean;
}

/** A node that is drained and marked ready for `v2`. With an open attempt, it is updating. */
export const readyNode = (traits: NodeTraits = {}): Node =>
  ({
    metadata: {
      name: 'a',
      uid: traits.uid ?? 'first',
      resourceVersion: traits.resourceVersion ?? '1',
      creationTimestamp: '2026-12-01T11:00:00Z',
      labels: { [marks.readyForUpdate]: 'true' },
      annotations: {
        [marks.target]: 'v2',
        [marks.selectedSince]: claimedAt,
        [marks.readyFor]: `v2@${claimedAt}`,
        ...(traits.attempt && { [marks.attempt]: JSON.stringify(traits.attempt) }),
      },
    },
    spec: { unschedulable: traits.isCordoned ?? true },
    status: { nodeInfo: { bootID: 'boot', systemUUID: traits.host ?? 'host' } },
  }) as Node;

/** The order whose attempt is `attempt`. */
export const order: UpdateOrder = {
  claim: `v2@${claimedAt}`,
  vocabulary: 'gep',
  attempt,
  node: readyNode(),
  target: 'v2',
  knownOutcome: undefined,
  deaths: 0,
};

/** A plan with only the fields that `runNodeRollout` looks at. */
export const nodesPlan = (plan: Partial<NodesPlan> = {}, status: object = {}): NodesPlan => ({
  record: 'new',
  decisions: [],
  isComplete: false,
  blocker: undefined,
  poolStatus: { state: 'rolling', nodes: [], ...status } as unknown as PoolStatus,
  nodes: [{ name: 'a' }] as unknown as NodesPlan['nodes'],
  warnings: [],
  reliesOn: [],
  requeueAfter: undefined,
  ...plan,
});
