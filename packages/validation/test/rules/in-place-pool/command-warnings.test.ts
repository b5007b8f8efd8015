import { describe, expect, test } from '@jest/globals';
import {
  findActionWarnings,
  findCommandWarnings,
} from '../../../src/rules/in-place-pool/command-warnings.js';

const spec = { nodeSelector: {}, upToDate: ['true'] };

describe('findCommandWarnings', () => {
  test.each([
    { apply: ['sh', '-c', 'apt-get update && apt-get upgrade'], warning: undefined },
    { apply: ['install', '$(TARGET)'], warning: '$(TARGET) is empty' },
    { apply: ['curl', 'https://a.example?token=1'], warning: 'every node can read this token' },
    { apply: ['MODE=fast', 'update'], warning: 'a variable is no program' },
    { apply: ['sh', '-c', 'apt-get', 'update'], warning: 'the shell runs only the first word' },
    { apply: ['update', '&&', 'reboot'], warning: 'no shell reads this' },
  ])('$apply gives $warning', ({ apply, warning }) => {
    const expected = warning === undefined ? [] : [expect.stringContaining(warning)];
    expect(findCommandWarnings({ ...spec, apply })).toEqual(expected);
  });
});

describe('findActionWarnings', () => {
  test.each([
    { hook: { url: 'https://a.example/$(NODE_NAME)' }, fields: [] },
    { hook: { url: 'https://a.example/$NODE_ID' }, fields: [] },
    { hook: { url: 'https://a.example/$NODE_ID', notification: true }, fields: ['url'] },
    { hook: { url: 'https://user:password@a.example' }, fields: ['url'] },
    { hook: { url: 'https://a.example', headers: { 'X-Token': '1' } }, fields: ['headers'] },
  ])('$hook gives a warning at $fields', ({ hook, fields }) => {
    const warnings = findActionWarnings({
      ...spec,
      policy: { hooks: [{ name: 'a', when: 'after', ...hook }] },
    });
    expect(warnings.map((warning) => warning.split(':')[0])).toEqual(
      fields.map((field) => `spec.policy.hooks[0].${field}`),
    );
  });
});
