import { describe, expect, it } from '@jest/globals';
import {
  listAgentNeeds,
  oldAgentBlocker,
} from '../../../../src/drivers/nodes/in-place-pool/agent-levels.js';
import {
  compareKubelet,
  judgeHostReport,
} from '../../../../src/drivers/nodes/in-place-pool/host-reports.js';
import { buildNode, firstRound, minutesAgo, type NodeSketch, now, revision } from './builders.js';

describe('a host report', () => {
  const day = 24 * 60;
  const noReport = { code: 'NO_REPORT' };

  it.each<NodeSketch & { rule: string; answer: string | object }>([
    { rule: 'may ask for the update', answer: 'outdated' },
    { rule: 'may say that none is needed', report: { state: 'up-to-date' }, answer: 'up-to-date' },
    { rule: 'is judged without its request', report: { onRequest: true }, answer: 'up-to-date' },
    { rule: 'may name an error', report: { state: 'error' }, answer: { code: 'HOST_ERROR' } },
    { rule: 'counts only for its revision', report: { revision: 'other' }, answer: noReport },
    { rule: 'counts for a day', report: { at: minutesAgo(day) }, answer: 'outdated' },
    { rule: 'expires after a day', report: { at: minutesAgo(day + 1) }, answer: noReport },
    { rule: 'must not be from the future', report: { at: minutesAgo(-2 * day) }, answer: noReport },
    {
      rule: 'counts while the agent has time to acknowledge a claim',
      report: { heard: '' },
      claim: firstRound,
      answer: 'outdated',
    },
    {
      rule: 'does not count if the agent has never acknowledged its last claim',
      report: { heard: '' },
      updatedTo: firstRound,
      answer: noReport,
    },
    {
      rule: 'waits for a kubelet that may be restarting',
      report: { state: 'up-to-date', at: minutesAgo(4) },
      kubelet: 'v1.36.1',
      answer: { code: 'NO_REPORT', shownAs: 'STARTING' },
    },
    {
      rule: 'is an error if the kubelet has another version after five minutes',
      report: { state: 'up-to-date', at: minutesAgo(5) },
      kubelet: 'v1.36.1',
      answer: { code: 'HOST_ERROR' },
    },
  ])('$rule', ({ answer, ...sketch }) => {
    const wanted = { revision, kubernetesVersion: '1.36.2' };
    expect({ answer: judgeHostReport(buildNode('a', sketch), wanted, now) }).toMatchObject({
      answer,
    });
  });
});

it.each([
  { kubelet: 'v1.36.2', result: 'same' },
  { kubelet: 'v1.36.3', result: 'later patch' },
  { kubelet: 'v1.36.1', result: 'other' },
  { kubelet: 'v1.37.3', result: 'other' },
  { kubelet: 'unknown', result: 'other' },
])('the kubelet $kubelet compares with 1.36.2 as: $result', ({ kubelet, result }) => {
  expect(compareKubelet(buildNode('a', { kubelet }), '1.36.2')).toBe(result);
});

describe('variables in the arguments of a command', () => {
  it.each([
    { rule: 'need level 4', apply: ['update', '$(TARGET)'], agentLevel: 3, code: 'AGENT_TOO_OLD' },
    { rule: 'are known at level 4', apply: ['update', '$(TARGET)'], agentLevel: 4 },
    { rule: 'are not looked for in a script', apply: ['sh', '-c', '$(TARGET)'], agentLevel: 3 },
  ])('$rule', ({ apply, agentLevel, code }) => {
    const node = buildNode('a', { report: { agentLevel } });
    expect(oldAgentBlocker(node, listAgentNeeds({ upToDate: ['ask'], apply }))?.code).toBe(code);
  });
});
