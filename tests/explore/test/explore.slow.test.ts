import { describe, expect, it } from '@jest/globals';
import { conducted, exploreConductors } from '../src/conductor/conductor.js';
import * as planners from '../src/planners.js';
import { explore } from '../src/search/explore.js';
import { walk } from '../src/search/walk.js';
import type { Subject } from '../src/subject.js';

const pool = {
  name: 'a small pool',
  nodes: 2,
  mode: 'Auto',
  vocabulary: 'shipped',
  maxUnavailable: 1,
  maxSurge: 0,
  agent: 'recording',
  faults: 0,
  lag: 1,
  cap: 10_000,
  decisions: 'in any order',
} as const;

/** The same decider, but without the writes of which this is true. */
const without = (isLeftOut: (kind: string, resource: string) => boolean): Subject => ({
  ...planners,
  planPool: (snapshot, policy, now) =>
    planners
      .planPool(snapshot, policy, now)
      .map((decision) => ({
        ...decision,
        writes: decision.writes.filter(({ resource }) => !isLeftOut(decision.kind, resource.kind)),
      }))
      .filter(({ writes }) => writes.length > 0),
});

describe('exploration', () => {
  it('visits every state of a small pool and finds nothing broken', () => {
    expect(explore(planners, pool)).toMatchObject({ end: 'exhausted', findings: [] });
  });

  it('says when it stopped at the cap', () => {
    expect(explore(planners, { ...pool, cap: 50 })).toMatchObject({
      end: 'capped',
      findings: [],
    });
  });

  it('tells in words how a budget was exceeded, by the shortest way', () => {
    const { end, findings } = explore(
      without((kind, resource) => kind === 'select' && resource === 'MachineDeployment'),
      pool,
    );
    expect(end).toBe('broken');
    expect(findings[0]?.problem).toContain('1 budget: 2 nodes are selected where 1 may be');
    expect(findings[0]?.trace.slice(-2)).toEqual([
      expect.stringMatching(/^orchestrator select: patch Node\/n2/),
      expect.stringMatching(/^orchestrator select: patch Node\/n1/),
    ]);
  });

  it('finds a pool that stops without a reason that holds', () => {
    const { findings } = explore(
      without((kind) => kind === 'move'),
      pool,
    );
    expect(findings[0]?.problem).toMatch(
      /^9 progress: at rest n[12] is Succeeded and the reason given is MOVE/,
    );
  });

  it('finds that the wait for a silent agent ends only because its deadline passes', () => {
    const silent = {
      ...pool,
      nodes: 1,
      lag: 0,
      faults: 1,
      agent: 'silent',
      deadlines: true,
    } as const;
    const { findings } = explore(
      without((kind) => kind === 'fail-overdue'),
      silent,
    );
    expect(findings[0]?.problem).toContain(
      '9 progress: at rest n1 is Ready and the reason given is AGENT',
    );
  });

  it('finds that refused evictions end only by force', () => {
    const refused = {
      ...pool,
      nodes: 1,
      lag: 0,
      evictions: 'are always refused',
      deadlines: true,
    } as const;
    const withoutForce: Subject = {
      ...planners,
      planPool: (snapshot, policy, now) =>
        planners
          .planPool(snapshot, policy, now)
          .filter(
            ({ writes: [write] }) => write?.resource.kind !== 'Pod' || write.verb === 'evict',
          ),
    };
    expect(explore(planners, refused)).toMatchObject({ end: 'exhausted', findings: [] });
    expect(explore(withoutForce, refused).findings[0]?.problem).toMatch(/^9 progress/);
  });

  it('finds a pool that waits for a lost node and cannot set it aside', () => {
    const deaf: Subject = {
      ...planners,
      setAsideWrite: (rollout, name, _, options) =>
        planners.setAsideWrite(rollout, name, undefined, options),
    };
    const losing = { ...pool, nodes: 1, lag: 0, faults: 1, decisions: 'in order' } as const;
    expect(explore(planners, losing)).toMatchObject({ end: 'exhausted', findings: [] });
    expect(explore(deaf, losing).findings[0]?.problem).toMatch(/^9 progress/);
  });

  it('takes the same walks for the same seed', () => {
    const walks = { count: 2, length: 30 };
    const [first, again, other] = [1, 1, 2].map((seed) =>
      walk(planners, { ...pool, faults: 2, walks }, seed),
    );
    expect(again?.transitions).toBe(first?.transitions);
    expect(again?.states).toBe(first?.states);
    expect([other?.states, other?.transitions]).not.toEqual([first?.states, first?.transitions]);
  });
});

describe('pools without Machines', () => {
  const nodes = { ...pool, withoutMachines: 'by note', hasSecondCaller: true, lag: 0 } as const;

  it('break nothing under two callers', () => {
    expect(explore(planners, nodes)).toMatchObject({ end: 'exhausted', findings: [] });
  });

  it('exceed their limit if the record is forgotten', () => {
    const forgetful: Subject = {
      ...planners,
      planNodes: (snapshot, ...rest) => ({
        ...planners.planNodes({ ...snapshot, record: undefined }, ...rest),
        record: '{"selected":{}}',
      }),
    };
    expect(explore(forgetful, { ...nodes, lag: 1 }).findings[0]?.problem).toBe(
      '1 limit: n1, n2 are claimed where 1 may be',
    );
  });

  it('are found out if they are complete too early', () => {
    const hasty: Subject = {
      ...planners,
      planNodes: (...given) => ({ ...planners.planNodes(...given), isComplete: true }),
    };
    expect(explore(hasty, nodes).findings[0]?.problem).toMatch(/^9 complete/);
  });
});

describe('conductors', () => {
  const soaking = conducted({ conductors: 1, soak: true, faults: 1 }, 'pod crash', 'deletion');

  it('finish after a crashing pod or a deleted node, and break nothing', () => {
    expect(exploreConductors(planners, soaking)).toMatchObject({
      end: 'exhausted',
      findings: [],
    });
  });

  it('are found out if they judge a canary by their cache', () => {
    const trusting: Subject = {
      ...planners,
      planConductor: (...given) => ({ ...planners.planConductor(...given), reliesOn: [] }),
    };
    expect(exploreConductors(trusting, soaking).findings[0]?.problem).toBe(
      'canary: node-1 is chosen although the canary is unhealthy',
    );
  });

  it('finish once their writes succeed again, and are found out if they write to an unwritable node', () => {
    const failing = conducted({ conductors: 1, unwritable: true });
    const stubborn: Subject = {
      ...planners,
      planConductor: (snapshot, ...rest) =>
        planners.planConductor({ ...snapshot, unwritable: undefined }, ...rest),
    };
    expect(exploreConductors(planners, failing)).toMatchObject({
      end: 'exhausted',
      findings: [],
    });
    expect(exploreConductors(stubborn, failing).findings[0]?.problem).toBe(
      'unwritable: node-0 is written to',
    );
  });
});
