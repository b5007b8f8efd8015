import { describe, expect, it } from '@jest/globals';
import { whyCanceled } from '../../../src/core/steps/cancel-drain.js';
import { drainedNodeBlocker } from '../../../src/core/steps/drained-node.js';
import { holdAnnotation } from '../../../src/node/hold.js';
import { blocked } from '../../../src/objects/blocker.js';
import { at, type DrainFacts, draining } from './drain-builders.js';

type Row<Expected> = DrainFacts & { readonly rule: string; readonly expected: Expected };

const cancelingHold = { [holdAnnotation]: '{"cancelDrain":true}' };
const openAttempt = { target: 'v2', started: at(-60), bootID: 'boot-1' };
const selectedByUser = { selection: 'by-user' } as const;
const stop = { cancelReason: 'the version is stopped' };
const workloadTrial = { node: 'node-1', givesBack: true };

describe('a running drain', () => {
  it.each<Row<string | undefined>>([
    { rule: 'goes on by default', expected: undefined },
    {
      rule: 'is canceled by a hold that says so',
      annotations: cancelingHold,
      expected: 'a hold has canceled its drain',
    },
    {
      rule: 'goes on under a plain hold',
      annotations: { [holdAnnotation]: '{}' },
      expected: undefined,
    },
    {
      rule: 'is canceled by a hold even if a user has selected the node',
      annotations: cancelingHold,
      member: selectedByUser,
      expected: 'a hold has canceled its drain',
    },
    {
      rule: 'names the hold before a stop',
      annotations: cancelingHold,
      orders: stop,
      expected: 'a hold has canceled its drain',
    },
    {
      rule: 'is canceled if the node has become up to date',
      member: { needsNoUpdate: true },
      expected: 'it has become up to date during its drain',
    },
    {
      rule: 'goes on despite a hold and a stop if the node may be half updated',
      annotations: cancelingHold,
      orders: stop,
      attempt: openAttempt,
      expected: undefined,
    },
    { rule: 'is canceled by a stop', orders: stop, expected: 'the version is stopped' },
    {
      rule: 'goes on despite a stop if a user has selected the node',
      orders: stop,
      member: selectedByUser,
      expected: undefined,
    },
    {
      rule: 'goes on despite a stop if the update may be the fix',
      orders: { ...stop, fixes: ['node-1'] },
      expected: undefined,
    },
    {
      rule: 'goes on despite a stop while it tries a workload',
      trial: workloadTrial,
      orders: { ...stop, workloadTrial: 'node-1' },
      expected: undefined,
    },
    {
      rule: 'is canceled by a stop while another node tries a workload',
      trial: { ...workloadTrial, node: 'node-2' },
      orders: { ...stop, workloadTrial: 'node-2' },
      expected: 'the version is stopped',
    },
    {
      rule: 'is canceled once it has tried the workload',
      trial: workloadTrial,
      expected: 'its pods have been tried on the updated nodes',
    },
    {
      rule: 'is canceled with the reason of the stop if its trial may not go on',
      trial: workloadTrial,
      orders: stop,
      expected: 'the version is stopped',
    },
    {
      rule: 'is canceled before it deletes pods for a trial',
      trial: workloadTrial,
      orders: { workloadTrial: 'node-1' },
      member: { settings: { isDrainForced: true } },
      expected: 'no pod is deleted for a trial',
    },
  ])('$rule', (row) => {
    const { rollout, member } = draining(row);
    expect(whyCanceled(rollout, member)).toBe(row.expected);
  });
});

const trial = blocked('CANARY_TRIAL', 'pods are starting');
const suspectedFailure = blocked('CANARY_TRIAL', 'a pod is failing');

describe('a drained node', () => {
  it.each<Row<string | undefined>>([
    { rule: 'does not wait by default', expected: undefined },
    {
      rule: 'waits while it tries the canaries',
      policy: { canary: 1 },
      trial: { node: 'node-1' },
      orders: { trialBlocker: trial },
      expected: 'pods are starting',
    },
    {
      rule: 'waits until the outcome of its trial is stored',
      policy: { canary: 1 },
      trial: { node: 'node-1' },
      expected: 'its pods have been tried on the updated nodes, which is recorded next',
    },
    {
      rule: 'does not wait once the outcome is stored',
      policy: { canary: 1 },
      trial: { node: 'node-1', outcome: 'ran' },
      expected: undefined,
    },
    {
      rule: "does not wait for another node's trial",
      policy: { canary: 1 },
      trial: { node: 'node-2' },
      orders: { trialBlocker: trial },
      expected: undefined,
    },
    {
      rule: 'does not wait if the policy has no canary any more',
      policy: { canary: 0 },
      trial: { node: 'node-1' },
      orders: { trialBlocker: trial },
      expected: undefined,
    },
    {
      rule: 'waits while it tries a workload, even without a canary',
      policy: { canary: 0 },
      trial: workloadTrial,
      orders: { trialBlocker: trial },
      expected: 'pods are starting',
    },
    {
      rule: 'waits while a workload has begun to fail',
      orders: { suspectedFailure },
      expected: 'a pod is failing',
    },
    {
      rule: 'does not wait for that workload if its update may be the fix',
      orders: { suspectedFailure, fixes: ['node-1'] },
      expected: undefined,
    },
    {
      rule: 'does not wait for that workload if a user has selected it',
      orders: { suspectedFailure },
      member: selectedByUser,
      expected: undefined,
    },
  ])('$rule', (row) => {
    const { rollout, member } = draining(row);
    expect(drainedNodeBlocker(rollout, member)?.cause).toBe(row.expected);
  });
});
