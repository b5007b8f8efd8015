import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { formatAttempt, parseAttempt } from '../src/node/attempt.js';
import { readMarks } from '../src/marks.js';
import { has, nodeWith, type Part, today } from './nodes.js';

describe('the marks of a node', () => {
  it('are none where null stands for what is absent', () => {
    const node = {
      metadata: { labels: { [marks.candidate]: null }, annotations: { [marks.cordonOwner]: null } },
    } as unknown as Node;
    const { candidate, cordonOwner } = readMarks(node);
    expect({ candidate, cordonOwner }).toEqual({ candidate: false, cordonOwner: undefined });
  });

  it('are its own, not those of a prototype', () => {
    const labels = Object.create({
      [marks.candidate]: 'true',
      [marks.updateResult]: 'successful',
    }) as Record<string, string>;
    const node: Node = { metadata: { labels } };
    expect(readMarks(node).candidate).toBe(false);
  });
});

describe('a single mark', () => {
  const since = today('12:00:00');
  const longest = 'x'.repeat(200);
  const failureMessage = has.annotation(marks.updateFailureMessage, 'of the GEP');

  it.each<[string, readonly Part[], object]>([
    [
      'a claim may have a target of 200 characters',
      [has.claimFor(longest, '12:00:00')],
      { claim: { target: longest, since } },
    ],
    [
      'a claim with a longer target is absent',
      [has.claimFor(`${longest}x`, '12:00:00')],
      { claim: undefined },
    ],
    [
      'a claim with an empty target is absent',
      [has.claimFor('', '12:00:00')],
      { claim: undefined },
    ],
    [
      'a claim whose time cannot be read is absent',
      [has.claimFor('v2', 'noon')],
      { claim: undefined },
    ],
    [
      'unschedulable: false is not a cordon',
      [{ spec: { unschedulable: false } }],
      { cordoned: false },
    ],
    [
      'the condition has its time',
      [has.condition('UpdateFailed', '12:00:00')],
      { reason: 'UpdateFailed', reasonSince: since },
    ],
    [
      'a time that cannot be read is absent',
      [has.condition('UpdateFailed', 'noon')],
      { reason: 'UpdateFailed', reasonSince: undefined },
    ],
    [
      'conditions of other types are ignored',
      [{ status: { conditions: [{ type: 'Ready', reason: 'ReadyForUpdate' }] } }],
      { ready: false },
    ],
    [
      'a failure may have the message of the GEP',
      [failureMessage],
      { failureMessage: 'of the GEP' },
    ],
    [
      'the shipped message comes first',
      [failureMessage, has.annotation(marks.updateFailedReason, 'shipped')],
      { failureMessage: 'shipped' },
    ],
    [
      'a message loses the secrets that its agent has left in it',
      [has.annotation(marks.updateFailedReason, '+ flash hunter2\nGET https://a/hunter2: 403')],
      { failureMessage: '[trace: flash]\nGET https://a: 403' },
    ],
    [
      'rejected results are counted',
      [has.annotation(marks.rejectedResults, '12')],
      { rejectedResults: 12 },
    ],
    [
      'a negative count is 0',
      [has.annotation(marks.rejectedResults, '-1')],
      { rejectedResults: 0 },
    ],
    [
      'a count of ten digits is 0',
      [has.annotation(marks.rejectedResults, '1000000000')],
      { rejectedResults: 0 },
    ],
  ])('%s', (_, parts, expected) => {
    expect(readMarks(nodeWith(...parts))).toMatchObject(expected);
  });
});

describe('the annotation of an attempt', () => {
  const least = { bootID: 'b', started: 's' };
  const full = { ended: 'e', started: 's', bootID: 'b', checksum: 'c', target: 't' };

  it.each<[string, unknown, object | undefined]>([
    ['is read with all its fields', full, full],
    ['needs only a boot ID and a start', least, least],
    [
      'loses fields that are empty, unknown or not strings',
      { ...least, target: '', checksum: 1, ended: null, other: 'o' },
      least,
    ],
    ['is malformed without a boot ID', { started: 's' }, undefined],
    ['is malformed with an empty start', { bootID: 'b', started: '' }, undefined],
    ['is malformed if it is not an object', null, undefined],
  ])('%s', (_, value, attempt) => {
    expect(parseAttempt(JSON.stringify(value))).toStrictEqual(attempt);
  });

  it('is written with its keys in a fixed order', () => {
    expect(formatAttempt(full)).toBe(
      '{"target":"t","checksum":"c","bootID":"b","started":"s","ended":"e"}',
    );
  });

  it('is not written without a boot ID and a start', () => {
    expect(() => formatAttempt({} as never)).toThrow(
      'the options "bootID", "started" are required',
    );
  });
});
