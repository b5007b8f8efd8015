import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { checkDrain, type DrainCheckOptions } from '../../src/drain/check.js';
import { type PodHoldRules, readPodHold } from '../../src/drain/pod-holds.js';
import { trimPod } from '../../src/drain/trim-pod.js';
import { node, ownedBy, pod } from '../support/builders.js';

const now = '2026-12-01T14:00:00Z';
const hour = 3_600_000;

const ours = { 'inplace.gardener.cloud/do-not-disturb': 'true' };
const karpenter = (value = 'true') => ({ 'karpenter.sh/do-not-disrupt': value });
const safeToEvict = (value: string) => ({
  'cluster-autoscaler.kubernetes.io/safe-to-evict': value,
});

type Annotations = Record<string, string>;
const service = (annotations: Annotations = {}): Pod =>
  pod('a', { metadata: { annotations }, status: { startTime: '2026-12-01T13:00:00Z' } });
const job = (annotations: Annotations = {}): Pod =>
  pod('a', {
    metadata: { annotations, ...ownedBy('Job', 'render') },
    spec: { restartPolicy: 'Never' },
  });
const bare = ({ metadata, ...rest }: Pod = {}): Pod =>
  pod('a', { metadata: { ownerReferences: [], ...metadata }, ...rest });

describe('how long a node waits', () => {
  const shoot = { scope: 'marked' } as const;

  it.each<[string, Pod, Partial<PodHoldRules>, number | undefined]>([
    ['a marked job', job(ours), {}, Infinity],
    ["a job with Karpenter's mark", job(karpenter()), {}, Infinity],
    ["a job with the autoscaler's mark", job(safeToEvict('false')), {}, Infinity],
    ['an unmarked job', job(), {}, undefined],
    ['a marked service', service(ours), {}, hour],
    ['an unmarked service', service(), {}, undefined],
    ['a service whose mark will expire', service(karpenter('720h')), {}, hour],
    ['a job whose mark will expire', job(karpenter('720h')), {}, Infinity],
    ['a mark that has expired', service(karpenter('1h')), {}, undefined],
    ['a bare pod', bare(), {}, Infinity],
    ['a marked bare pod', bare({ metadata: { annotations: ours } }), {}, Infinity],
    ['a bare pod of unknown phase', bare({ status: { phase: 'Unknown' } }), {}, Infinity],
    ['a pending bare pod', bare({ status: { phase: 'Pending' } }), {}, undefined],
    ['a finished bare pod', bare({ status: { phase: 'Succeeded' } }), {}, undefined],
    ['a terminating bare pod', bare({ metadata: { deletionTimestamp: now } }), {}, undefined],
    [
      'a static pod',
      bare({ metadata: { annotations: { 'kubernetes.io/config.mirror': 'x' } } }),
      {},
      undefined,
    ],
    ['a freed bare pod', bare({ metadata: { annotations: safeToEvict('true') } }), {}, undefined],
    ['a freed marked job', job({ ...ours, ...safeToEvict('true') }), {}, undefined],
    ['a marked job under a timeout', job(ours), { timeout: 3 * hour }, 3 * hour],
    ['a marked service under a timeout', service(ours), { timeout: 3 * hour }, 3 * hour],
    ['a bare pod under a timeout', bare(), { timeout: 3 * hour }, 3 * hour],
    ['a bare pod under a timeout of zero', bare(), { timeout: 0 }, undefined],
    ['a marked job in a Shoot', job(ours), shoot, Infinity],
    ['a bare pod in a Shoot', bare(), { ...shoot, timeout: hour }, undefined],
    ["Karpenter's mark in a Shoot", job(karpenter()), shoot, undefined],
    ['the same under a timeout', job(karpenter()), { ...shoot, timeout: hour }, hour],
    ['a marked job on a node that a user selects', job(ours), { scope: 'none' }, undefined],
  ])('for %s', (_, subject, given, expected) => {
    const rules = { scope: 'all', timeout: undefined, time: Date.parse(now), ...given } as const;
    const timeouts = [subject, trimPod(subject)].map((each) => readPodHold(each, rules)?.timeout);
    expect(timeouts).toEqual([expected, expected]);
  });
});

describe('the drain check says', () => {
  const all = { podHolds: 'all' } as const;

  it.each<[string, Pod, Partial<DrainCheckOptions>, readonly string[]]>([
    ['that a marked job delays its node', job(ours), all, ['DO_NOT_DISTURB delays']],
    ['that a bare pod blocks it', bare(), all, ['BARE_POD blocks']],
    [
      'that a marked one does too',
      bare({ metadata: { annotations: ours } }),
      all,
      ['BARE_POD blocks'],
    ],
    [
      'what a bare pod would lose if it were freed',
      bare({ spec: { volumes: [{ name: 'work', emptyDir: {} }] } }),
      all,
      ['BARE_POD blocks', 'LOCAL_DATA disrupts'],
    ],
    [
      'that a bare job delays it',
      bare({ spec: { restartPolicy: 'Never' } }),
      all,
      ['BARE_POD delays'],
    ],
    [
      'that a timeout ends a marked job',
      job(ours),
      { ...all, policy: { podHoldTimeout: '2h' } },
      ['DO_NOT_DISTURB disrupts', 'RUNNING_JOB disrupts'],
    ],
    [
      'that a reboot ends a marked job which the drain leaves alone',
      job(ours),
      { ...all, policy: { drainPodSelector: 'none' } },
      ['RUNNING_JOB disrupts'],
    ],
    ['that a Shoot loses a bare pod', bare(), { podHolds: 'marked' }, ['BARE_POD disrupts']],
    ['that a node which a user selects loses it too', bare(), {}, ['BARE_POD disrupts']],
  ])('%s', (_, subject, options, expected) => {
    const objects = { nodes: [node('a')], pods: [subject], budgets: [] };
    const risks = checkDrain(objects, { nodeNames: ['a'], now, ...options });
    expect(risks.map(({ kind, effect }) => `${kind} ${effect}`)).toEqual(expected);
  });
});
