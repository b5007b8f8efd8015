import type { Condition, Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  drainLimits,
  type ForceFacts,
  forceReason,
  hasDrainLimit,
  hasForceCondition,
  longestGraceMilliseconds,
} from '../../src/drain/force.js';
import { type PoolPolicy, resolvePolicy } from '../../src/policy/policy.js';

const now = '2026-12-01T12:00:00Z';
const ago = (seconds: number): string => new Date(Date.parse(now) - seconds * 1000).toISOString();

const condition = (type: string, status: Condition['status'], seconds = 301): Condition => ({
  type,
  status,
  lastTransitionTime: ago(seconds),
});
const nodeWith = (...conditions: Condition[]): Node => ({ status: { conditions } });
const tainted = (node: Node, key: string): Node => ({
  ...node,
  spec: { taints: [{ key, effect: 'NoExecute' }] },
});

const readOnly = condition('ReadonlyFilesystem', 'True');
const healthy = nodeWith(condition('Ready', 'True'), condition('ReadonlyFilesystem', 'False'));
const notReady = nodeWith(condition('Ready', 'False'));
const unreachable = nodeWith(condition('Ready', 'Unknown'), readOnly);
const readyButReadOnly = nodeWith(condition('Ready', 'True'), readOnly);
const outOfServiceTaint = 'node.kubernetes.io/out-of-service';
const outOfService = tainted(unreachable, outOfServiceTaint);

describe('a drain with a timeout of ten minutes', () => {
  it.each<Partial<ForceFacts> & { rule: string; reason: string | undefined }>([
    { rule: 'is not forced at the timeout', since: ago(600), reason: undefined },
    { rule: 'is forced after the timeout', since: ago(601), reason: 'deadline' },
    { rule: 'times out in a meltdown too', since: ago(601), isMeltdown: true, reason: 'deadline' },
    {
      rule: 'reports the timeout before a problem of the node',
      since: ago(601),
      node: notReady,
      reason: 'deadline',
    },
    {
      rule: 'tolerates a node that is not ready for five minutes',
      node: nodeWith(condition('Ready', 'False', 300)),
      reason: undefined,
    },
    { rule: 'is forced if that lasts longer', node: notReady, reason: 'not-ready' },
    {
      rule: 'is not forced by a problem of unknown age',
      node: nodeWith({ type: 'Ready', status: 'False' }),
      reason: undefined,
    },
    {
      rule: 'is not forced by a problem in a meltdown',
      node: notReady,
      isMeltdown: true,
      reason: undefined,
    },
    {
      rule: 'is not forced by a problem if the node has no Machine',
      node: nodeWith(readOnly, condition('Ready', 'False')),
      isForcedIfBroken: false,
      reason: undefined,
    },
    {
      rule: 'is not forced by a problem of a ready node',
      node: readyButReadOnly,
      reason: undefined,
    },
    {
      rule: 'is forced by a read-only file system once the node is not ready',
      node: nodeWith(readOnly, condition('Ready', 'False', 0)),
      reason: 'read-only',
    },
    {
      rule: 'reports not-ready before read-only',
      node: nodeWith(readOnly, condition('Ready', 'False')),
      reason: 'not-ready',
    },
    {
      rule: 'does not time out on an unreachable node',
      since: ago(601),
      node: unreachable,
      reason: undefined,
    },
    { rule: 'is forced there on request', isRequested: true, node: unreachable, reason: 'asked' },
    {
      rule: 'is forced there once the node is out of service',
      node: outOfService,
      reason: 'out-of-service',
    },
    {
      rule: 'is forced by that taint at once, also in a meltdown and without a Machine',
      node: tainted(nodeWith(condition('Ready', 'False', 0)), outOfServiceTaint),
      isMeltdown: true,
      isForcedIfBroken: false,
      reason: 'out-of-service',
    },
    {
      rule: 'is not forced by that taint on a ready node',
      node: tainted(healthy, outOfServiceTaint),
      reason: undefined,
    },
    {
      rule: 'is not forced there by another taint',
      node: tainted(unreachable, 'other'),
      reason: undefined,
    },
    {
      rule: 'times out if another condition is unknown',
      since: ago(601),
      node: nodeWith(condition('DiskPressure', 'Unknown')),
      reason: 'deadline',
    },
  ])('$rule', ({ rule: _, reason, ...facts }) => {
    const usual = {
      isRequested: false,
      isForcedIfBroken: true,
      isMeltdown: false,
      node: healthy,
      since: now,
      now,
    };
    expect(forceReason({ ...usual, timeoutMilliseconds: 600_000, ...facts })).toBe(reason);
  });
});

describe('a condition that will force a drain', () => {
  it.each([
    { rule: 'is absent from a healthy node', node: healthy, machine: false, plain: false },
    { rule: 'is absent from any ready node', node: readyButReadOnly, machine: false, plain: false },
    {
      rule: 'counts from its first second, for a Machine',
      node: nodeWith(condition('Ready', 'False', 0)),
      machine: true,
      plain: false,
    },
    {
      rule: 'does not count on an unreachable node',
      node: unreachable,
      machine: false,
      plain: false,
    },
    {
      rule: 'counts on a node that is out of service',
      node: outOfService,
      machine: true,
      plain: true,
    },
  ])('$rule', ({ node, machine, plain }) => {
    expect({
      machine: hasForceCondition(node, { isForcedIfBroken: true }),
      plain: hasForceCondition(node, {}),
    }).toEqual({ machine, plain });
  });
});

describe('the eviction attempts of a pod', () => {
  it.each([
    { rule: 'are one for each full 20 seconds', timeout: 79_000, retries: undefined, evictions: 3 },
    { rule: 'are at least one', timeout: 0, retries: undefined, evictions: 1 },
    { rule: 'are lowered by maxEvictRetries', timeout: 60_000, retries: 2, evictions: 2 },
    { rule: 'are not raised by maxEvictRetries', timeout: 60_000, retries: 4, evictions: 3 },
  ])('$rule', ({ timeout, retries, evictions }) => {
    expect(drainLimits(undefined, timeout, retries).evictions).toBe(evictions);
  });
});

describe('the settings of a drain', () => {
  interface Row {
    readonly rule: string;
    readonly policy?: PoolPolicy;
    readonly machine?: { readonly drainTimeout?: string; readonly maxEvictRetries?: number };
    readonly hasLimit: boolean;
    readonly grace: number;
  }

  it.each<Row>([
    { rule: 'limit nothing by default', hasLimit: false, grace: Infinity },
    {
      rule: "make no limit of the policy's timeout",
      policy: { drainTimeout: '1m' },
      hasLimit: false,
      grace: Infinity,
    },
    {
      rule: "make a limit of the Machine's timeout",
      machine: { drainTimeout: '2m' },
      hasLimit: true,
      grace: 120_000,
    },
    {
      rule: 'ignore a malformed timeout',
      machine: { drainTimeout: 'soon' },
      hasLimit: false,
      grace: Infinity,
    },
    {
      rule: 'make a limit of maxEvictRetries',
      machine: { maxEvictRetries: 0 },
      hasLimit: true,
      grace: 7_200_000,
    },
    {
      rule: 'let onDrainTimeout override the limit',
      policy: { onDrainTimeout: 'wait' },
      machine: { drainTimeout: '1m' },
      hasLimit: false,
      grace: Infinity,
    },
    {
      rule: 'cap the grace period under onDrainTimeout: force',
      policy: { drainTimeout: '1m', onDrainTimeout: 'force' },
      hasLimit: false,
      grace: 60_000,
    },
  ])('$rule', ({ policy = {}, machine = {}, hasLimit, grace }) => {
    expect({
      hasLimit: hasDrainLimit(resolvePolicy(policy), machine),
      grace: longestGraceMilliseconds(resolvePolicy(policy), machine),
    }).toEqual({ hasLimit, grace });
  });
});
