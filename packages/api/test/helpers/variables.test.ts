import { expect, it } from '@jest/globals';
import {
  normalizeVariableName,
  replaceVariables,
  versionsText,
  withOlderNames,
} from '../../src/helpers/variables.js';

it('replaces known names once, under their former names too', () => {
  const values: Record<string, string> = { NODE_NAME: 'a', TARGET: '$(POOL) $&', POOL: 'b' };
  const text = '$(NODE_NAME) $(NODE) $(INPLACE_NODE) $(TARGET) $(WHEN) $(date) $(constructor)';
  expect(replaceVariables(text, (name) => values[name])).toBe(
    'a a a $(POOL) $& $(WHEN) $(date) $(constructor)',
  );
});

it('gives an environment the older names too', () => {
  expect(withOlderNames({ NODE_NAME: 'a', POOL: 'b' })).toEqual({
    NODE_NAME: 'a',
    POOL: 'b',
    INPLACE_NODE: 'a',
    INPLACE_NODE_NAME: 'a',
    INPLACE_POOL: 'b',
  });
});

it.each([
  { written: 'POOL', name: 'POOL' },
  { written: 'NODE', name: 'NODE_NAME' },
  { written: 'INPLACE_NODE', name: 'NODE_NAME' },
  { written: 'INPLACE_TARGET', name: 'TARGET' },
  { written: 'NODE_ID', name: 'NODE_ID' },
  { written: 'node', name: 'node' },
])('reads the name $written as $name', ({ written, name }) => {
  expect(normalizeVariableName(written)).toBe(name);
});

it('describes only what looks like a version', () => {
  expect([versionsText('v1.36.2', '1592.4.0'), versionsText(1, '$(reboot)')]).toEqual([
    'kubelet 1.36.2, OS 1592.4.0',
    undefined,
  ]);
});
