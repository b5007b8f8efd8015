import { describe, expect, it } from '@jest/globals';
import { checkPolicy } from '../../src/index.js';
import { withoutDefinitions, withRecordedActions } from '../../src/policy/actions.js';
import { checkPolicyInUse } from '../../src/policy/check.js';

const url = 'https://prometheus.example';
const errorsOf = (policy: object): readonly string[] => {
  const checked = checkPolicy(policy);
  return checked.ok ? [] : checked.errors.map(({ field, detail }) => `${field} ${detail}`);
};

describe('checks and hooks', () => {
  it.each<object>([
    { url: 'http://$(NODE):9100/ready?pool=$(POOL)', when: 'after' },
    {
      url,
      query: 'ALERTS{alertstate="firing",\n  node="$(NODE)"}',
      secret: 'ops/prometheus',
      timeout: '2m',
    },
    { url: `${url}/$(NODE_NAME)/$(TARGET)`, headers: { 'X-Scope-OrgID': '$(POOL)' } },
    { secretDirectory: '/var/run/chat' },
    { command: ['sh', '-c', 'test "$(date +%u)" -lt 6'] },
    { command: ['sh', '-c', 'ping -c1 $(NODE) && echo $(POOL) $(date)'] },
  ])('accept %j', (check) => {
    expect(errorsOf({ checks: [{ name: 'a', ...check }] })).toEqual([]);
  });

  it.each<[object, string]>([
    [{ checks: [{ name: 'a' }] }, 'checks[0] needs a url or a command'],
    [{ checks: [{ url }] }, 'checks[0].name is required'],
    [
      { checks: [{ name: 'a b', url }] },
      'checks[0].name must be a name of up to 63 letters, digits, dots and dashes',
    ],
    [{ checks: ['a', 'a'].map((name) => ({ name, url })) }, 'checks[1].name is used twice'],
    [
      { checks: [{ name: 'a', url: 'https://me:hunter2@a.example/' }] },
      'checks[0].url must be an http or https address without user and password',
    ],
    [
      { checks: [{ name: 'a', url: 'file:///etc/passwd' }] },
      'checks[0].url must be an http or https address without user and password',
    ],
    [
      { checks: [{ name: 'a', url, query: 'up{node="$(node)"}' }] },
      'checks[0].query has an unknown placeholder; use $(NODE_NAME), $(POOL), $(TARGET) or $(KUBERNETES_VERSION)',
    ],
    ...['$(node)', '--host=$(HOST)', '$(VERSION)'].map((word): [object, string] => [
      { hooks: [{ name: 'a', command: ['notify', word] }] },
      'hooks[0].command has an unknown placeholder; use $(NODE_NAME), $(POOL), $(TARGET) or $(KUBERNETES_VERSION)',
    ]),
    [{ checks: [{ name: 'a', url, query: ' ' }] }, 'checks[0].query must be a PromQL query'],
    [
      { checks: [{ name: 'a', url, command: ['true'] }] },
      'checks[0].url is for requests; remove it or the command',
    ],
    [
      { checks: [{ name: 'a', command: 'ceph health' }] },
      'checks[0].command must be a program and its arguments as a list, such as [ceph, health]',
    ],
    [
      { checks: [{ name: 'a', url, secret: 'token' }] },
      'checks[0].secret must be a Secret as namespace/name',
    ],
    [
      { checks: [{ name: 'a', secret: 'a/b', secretDirectory: 'c' }] },
      'checks[0].secretDirectory is given together with secret; remove one of the two',
    ],
    [
      { checks: [{ name: 'a', url, timeout: '3m' }] },
      'checks[0].timeout must be more than 0s, and at most 2m',
    ],
    [
      { hooks: [{ name: 'a', url, timeout: '0s' }] },
      'hooks[0].timeout must be more than 0s, and at most 30m',
    ],
    [
      { checks: [{ name: 'a', url, headers: { Authorization: 'a' } }] },
      'checks[0].headers must not set Authorization; credentials belong in a Secret',
    ],
    [
      { checks: [{ name: 'a', url, headers: { 'a b': 'a' } }] },
      'checks[0].headers must have names of letters, digits and dashes',
    ],
    [
      { checks: [{ name: 'a', url, headers: { a: 'a\r\nb: c' } }] },
      'checks[0].headers.a must be a string of printable ASCII',
    ],
    [
      { hooks: [{ name: 'a', url, body: { a: ['$(TXT)'] } }] },
      expect.stringContaining('body has an unknown placeholder') as unknown as string,
    ],
    [
      { hooks: [{ name: 'a', url, body: '{}' }] },
      'hooks[0].body must be an object such as { text: $(TEXT) }',
    ],
    [
      { hooks: [{ name: 'a', url, body: { text: ['a'.repeat(20_000)] } }] },
      'hooks[0].body must have at most 20,000 characters and 20 levels',
    ],
    [
      { hooks: [{ name: 'a', url, wehn: 'after' }] },
      'hooks[0].wehn is not a known key; did you mean when?',
    ],
    [
      { hooks: Array.from({ length: 11 }, (_, index) => ({ name: `h${index}`, url })) },
      'hooks must be a list of at most 10 hooks',
    ],
  ])('refuse %j', (policy, error) => {
    expect(errorsOf(policy)).toEqual([error]);
  });
});

describe('the body of a hook', () => {
  const nested = (levels: number): object => ({ a: levels === 1 ? 1 : nested(levels - 1) });
  const cycle: Record<string, unknown> = {};
  cycle['self'] = cycle;

  it.each([
    { rule: 'may have 20 levels', body: nested(20), isValid: true },
    { rule: 'must not have 21 levels', body: nested(21), isValid: false },
    { rule: 'may have 20,000 characters', body: { a: 'x'.repeat(19_993) }, isValid: true },
    { rule: 'must not have one more', body: { a: 'x'.repeat(19_994) }, isValid: false },
    { rule: 'must not contain itself', body: cycle, isValid: false },
  ])('$rule', ({ body, isValid }) => {
    expect(checkPolicy({ hooks: [{ name: 'a', url, body }] }).ok).toBe(isValid);
  });
});

describe('a record', () => {
  it('may have the name of a hook without its definition', () => {
    expect(checkPolicyInUse({ hooks: [{ name: 'a' }] }).ok).toBe(true);
  });

  it.each([
    {
      rule: 'stores only the name of a hook and when it runs',
      hook: { name: 'a', when: 'after', url } as const,
      stored: [{ name: 'a', when: 'after' }],
    },
    { rule: 'stores no notification', hook: { name: 'a', url, notification: true }, stored: [] },
  ])('$rule', ({ hook, stored }) => {
    expect(withoutDefinitions({ hooks: [hook] })).toEqual({ hooks: stored });
  });

  it.each([
    { rule: 'leaves a defined hook as it is', recorded: 'a', hooks: [{ name: 'a', url }] },
    {
      rule: 'puts a hook that the policy lacks first',
      recorded: 'b',
      hooks: [{ name: 'b' }, { name: 'a', url }],
    },
  ])('$rule', ({ recorded, hooks }) => {
    const policy = { hooks: [{ name: 'a', url }] };
    expect(withRecordedActions(policy, { hooks: [{ name: recorded }] })).toEqual({ hooks });
  });
});
