import { describe, expect, it } from '@jest/globals';
import { messages } from '../../src/index.js';
import { ruleDescriptions } from '../../src/rules/all-rules.js';

describe('every rule', () => {
  it.each(ruleDescriptions.map((rule) => [rule.id, rule] as const))(
    '%s is described in sentences',
    (_, { sentence, condition, source }) => {
      expect(sentence).toMatch(/^[A-Z].*\.$/);
      expect(condition).toMatch(/\.$/);
      expect(source).not.toBe('');
    },
  );

  it.each(ruleDescriptions.filter(({ id }) => !id.startsWith('PATH')).map(({ id }) => [id]))(
    '%s has words',
    (id) => {
      expect(
        Object.keys(messages).filter((key) => key === id || key.startsWith(`${id}/`)),
      ).not.toEqual([]);
    },
  );

  it('has no words for rules that do not exist', () => {
    const ids = new Set(ruleDescriptions.map(({ id }) => id));
    expect(Object.keys(messages).filter((key) => !ids.has(key.split('/')[0] ?? ''))).toEqual([]);
  });

  it('is told by strictness from its id', () => {
    const named = ruleDescriptions.filter(({ id }) => id.startsWith('STRICT'));
    expect(named).not.toEqual([]);
    expect(ruleDescriptions.filter(({ strict }) => strict === true)).toEqual(named);
  });
});
