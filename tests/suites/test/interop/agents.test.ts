import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import {
  describeDifference,
  differencesOf,
  haveSameUnits,
  intended,
  nameOf,
} from '../../src/interop/agents/differences.js';

describe('comparing two nodes', () => {
  it.each([
    ['equal values', { 'mode /a': '600' }, { 'mode /a': '600' }, []],
    [
      'another mode',
      { 'mode /a': '600' },
      { 'mode /a': '644' },
      ['mode /a: "644", but gardener-node-agent has "600"'],
    ],
    [
      'a missing empty file',
      { 'file /a': '' },
      {},
      ['file /a: nothing, but gardener-node-agent has ""'],
    ],
    [
      'an extra job',
      {},
      { 'job stop a': '1' },
      ['job stop a: "1", but gardener-node-agent has nothing'],
    ],
    [
      'a shorter file',
      { 'file /a': 'x\ny' },
      { 'file /a': 'x' },
      ['file /a, line 2: nothing, but gardener-node-agent has "y"'],
    ],
  ])('with %s', (_, original, ours, lines) => {
    const differences = differencesOf(
      new Map(Object.entries<string>(original)),
      new Map(Object.entries<string>(ours)),
    );
    expect(differences.map(describeDifference)).toEqual(lines);
  });
});

describe('an intended difference', () => {
  const pages = [
    '../../../conformance/differences.md',
    '../../../../docs/reference/differences.md',
  ];
  const entries = pages
    .map((page) => readFileSync(join(import.meta.dirname, page), 'utf8'))
    .join('\n');

  it.each([...new Set(intended.map(({ name }) => name))])('%s is documented', (name) => {
    expect(entries).toContain(`** <!-- ${name} -->\n`);
  });

  it.each([
    ['cpu-manager-policy is applied', '1', true],
    ['cpu-manager-policy is applied', '2', false],
    ['cpu-manager-policy waits for the drain', '1', false],
    ['kubelet-minor is applied', '1', false],
  ])('at "%s", stopping the kubelet %s times is allowed: %s', (checkpoint, ours, isAllowed) => {
    expect(
      nameOf({ key: 'job stop kubelet.service', original: undefined, ours }, checkpoint) !==
        undefined,
    ).toBe(isAllowed);
  });
});

it.each([
  ['file /etc/motd', 'no-reload-without-changes'],
  ['file /etc/systemd/system/a.service.d/10.conf', undefined],
])('a missing reload after a change of %s is named %s', (changed, name) => {
  const hasSameUnits = haveSameUnits(new Map(), new Map([[changed, 'new']]));
  expect(
    nameOf(
      { key: 'job daemon-reload', original: 'done', ours: undefined },
      'a is applied',
      hasSameUnits,
    ),
  ).toBe(name);
});
