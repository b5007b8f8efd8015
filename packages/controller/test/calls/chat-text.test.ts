import { describe, expect, it } from '@jest/globals';
import {
  buildHookBody,
  buildEnvironment,
  buildHeaders,
  expandCommand,
} from '../../src/calls/variables.js';
import { checkOf } from './call.js';

describe.each([
  ['<!here>', '‹!here›'],
  ['<@U012AB3CD>', '‹@\u200BU012AB3CD›'],
  ['<https://example.com|the runbook>', '‹https://example.com|the runbook›'],
  ['<users/all>', '‹users/all›'],
  ['<at>Kim</at>', '‹at›Kim‹/at›'],
  ['@channel', '@\u200Bchannel'],
  ['v2-@kim _@lee_', 'v2-@\u200Bkim _@\u200Blee_'],
  ['v2@everyone', 'v2@\u200Beveryone'],
  ['&#64;all &commat;all', '&\u200B#64;all &\u200Bcommat;all'],
  ['[the runbook](https://example.com)', '[the runbook]\u200B(https://example.com)'],
  ['quay.io/os@sha256:0a1b', 'quay.io/os@sha256:0a1b'],
  ['https://example.com/os?v=1.2+b&arch=x86_64', 'https://example.com/os?v=1.2+b&arch=x86_64'],
])('%s', (target, shown) => {
  const hook = (action: Parameters<typeof checkOf>[0] = {}) =>
    checkOf(action, { kind: 'hook', target });
  const text = expect.stringContaining(` to ${shown} is about to start`);

  it('is plain text in the default message, and exact in its data', () => {
    expect(buildHookBody(hook())).toMatchObject({ text, target });
  });

  it('is plain text when a host or a pod has reported it', () => {
    expect(buildHookBody({ ...hook(), cause: target })).toMatchObject({
      text: `Pool gpu needs manual action: ${shown}.`,
    });
  });

  it.each(['text', 'blocks', 'attachments', 'cardsV2', 'content'])(
    "is plain text below %s, beside the author's own mention",
    (key) => {
      const body = {
        [key]: [{ value: '<!here> $(TARGET)' }],
        summary: '$(TEXT)',
        version: '$(TARGET)',
      };
      expect(buildHookBody(hook({ body, notification: true }))).toEqual({
        [key]: [{ value: `<!here> ${shown}` }],
        summary: text,
        version: target,
      });
    },
  );

  it('is exact in the data for a program', () => {
    const body = { content: '$(TARGET)', inputs: { text: 'os=$(TARGET)' } };
    expect(buildHookBody(hook({ body }))).toEqual({
      content: target,
      inputs: { text: `os=${target}` },
    });
  });

  it('is plain text in the TEXT of a command, and exact in its TARGET', () => {
    expect(buildEnvironment(hook())).toMatchObject({ TEXT: text, TARGET: target });
    expect(expandCommand(['notify', '$(TEXT)', '$(TARGET)'], hook())).toEqual([
      'notify',
      text,
      target,
    ]);
  });

  it('still fits into a header', () => {
    expect(buildHeaders(hook({ headers: { title: '$(TEXT)' } }))['title']).toContain(target);
  });
});

it('a broken-up mention still passes where it may be read as code', () => {
  const call = checkOf({}, { kind: 'hook', target: 'release @2' });
  expect(expandCommand(['ssh', 'host', '$(TEXT)'], call).at(-1)).toContain('release @\u200B2');
});
