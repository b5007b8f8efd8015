import type { LabelSelector, Pod } from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/internal';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { covers, indexBudgets } from '../../src/drain/budget-coverage.js';
import { buildClusterModel } from '../../src/drain/room/cluster-model.js';
import { selectPods } from '../../src/drain/room/pod-index.js';
import { indexSelectors } from '../../src/drain/selector-index.js';

const modelOf = (pods: readonly Pod[]) =>
  buildClusterModel({ nodes: [], pods, volumes: [], requiredFeatures: () => [] });

describe('an index finds what plain matching finds', () => {
  // The keys and values with "=" give different labels the same tag.
  const key = fc.constantFrom('app', 'tier', 'toString', 'app=a', '');
  const value = fc.constantFrom('a', 'b', 'a=b', '');
  const labels = fc.dictionary(key, value, { maxKeys: 3 });
  const operator = fc.constantFrom('In', 'NotIn', 'Exists', 'DoesNotExist');
  const expression = fc.record(
    { key, operator, values: fc.array(value, { maxLength: 3 }) },
    { requiredKeys: ['key', 'operator'] },
  );
  const selector = fc.record(
    {
      matchLabels: fc.dictionary(key, value, { maxKeys: 2 }),
      matchExpressions: fc.array(expression, { maxLength: 2 }),
    },
    { requiredKeys: [] },
  );
  const namespace = fc.constantFrom('shop', 'bank');
  const pod = fc.record({ metadata: fc.record({ namespace, labels }) });
  const budget = fc.record({
    metadata: fc.record({ namespace }),
    spec: fc.record({ selector }, { requiredKeys: [] }),
  });

  it('for the budgets of a pod, in their order', () => {
    const agree = fc.property(fc.array(budget), pod, (budgets, given) => {
      expect(indexBudgets(budgets)(given)).toEqual(budgets.filter((each) => covers(each, given)));
    });
    fc.assert(agree, { numRuns: 1000, seed: 1 });
  });

  it('for the pods of a selector, each once', () => {
    const agree = fc.property(fc.array(pod), selector, (pods: readonly Pod[], given) => {
      const expected = pods.filter(
        ({ metadata }) => metadata?.namespace === 'shop' && matches(given, metadata.labels ?? {}),
      );
      const selected = selectPods(modelOf(pods).podIndex, 'shop', given);
      expect(selected.toSorted((a, b) => pods.indexOf(a) - pods.indexOf(b))).toEqual(expected);
    });
    fc.assert(agree, { numRuns: 1000, seed: 1 });
  });
});

describe.each<{ form: string; selectorOf: (name: string) => LabelSelector }>([
  {
    form: 'the common label first',
    selectorOf: (name) => ({ matchLabels: { app: 'db', cluster: name } }),
  },
  {
    form: 'the common label last',
    selectorOf: (name) => ({ matchLabels: { cluster: name, app: 'db' } }),
  },
  {
    form: 'expressions alone',
    selectorOf: (name) => ({
      matchExpressions: [
        { key: 'app', operator: 'In', values: ['db'] },
        { key: 'cluster', operator: 'In', values: [name, `${name}-standby`] },
      ],
    }),
  },
  {
    form: 'a key of their own',
    selectorOf: (name) => ({
      matchLabels: { app: 'db' },
      matchExpressions: [{ key: `owner/${name}`, operator: 'Exists' }],
    }),
  },
])('among 50 selectors with $form', ({ selectorOf }) => {
  const names = Array.from({ length: 50 }, (_, index) => `db-${index}`);
  const labelsOf = (name: string) => ({ app: 'db', cluster: name, [`owner/${name}`]: '' });
  const pods = names.map((name) => {
    const terms = [{ topologyKey: 'zone', labelSelector: selectorOf(name) }];
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } };
    return {
      metadata: { name, namespace: 'shop', labels: labelsOf(name) },
      spec: { nodeName: 'a', containers: [], affinity },
    };
  });

  it('a pod is tested against one selector', () => {
    expect(indexSelectors(names, selectorOf)(labelsOf('db-7'))).toEqual(['db-7']);
  });

  it('a pod is tested against one term of anti-affinity', () => {
    expect(modelOf(pods).antiAffinityIndex.findTermsToTest(pods[7]!)).toHaveLength(1);
  });

  it('a selector is tested against one pod', () => {
    const { podIndex, effort } = modelOf(pods);
    expect(selectPods(podIndex, 'shop', selectorOf('db-7'))).toEqual([pods[7]]);
    // One step is the test, and the other is the result.
    expect(effort.steps).toBe(2);
  });
});
