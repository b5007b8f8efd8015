import type { AuditedCall } from '@gardener-inplace-tools/e2e/simulation/rollout/audit-log';
import { describe, expect, it } from '@jest/globals';
import { withIdle, writeChecks } from '../src/scenes/audit.js';
import { compare } from '../src/scenes/figures.js';

const call = (more: Partial<AuditedCall>): AuditedCall => ({
  verb: 'patch',
  user: 'controller',
  userAgent: '',
  code: 200,
  at: '2026-11-30T12:00:00Z',
  plural: 'nodes',
  namespace: undefined,
  name: 'n1',
  subresource: undefined,
  precondition: undefined,
  revision: '7',
  ...more,
});
const evicted = (user: string, name: string): AuditedCall =>
  call({ verb: 'create', plural: 'pods', namespace: 'shop', subresource: 'eviction', revision: undefined, user, name });
const problemsOf = (...calls: readonly AuditedCall[]): readonly (readonly string[])[] =>
  [...writeChecks(withIdle(calls))].map(({ problems }) => problems);

describe('writes of a rollout', () => {
  it.each([
    ['a change', [call({})], []],
    ['a write that is answered with the version before it', [call({}), call({ at: 'later' })], ['later controller: patch nodes/n1']],
    ['one of another program', [call({}), call({ user: 'machine-controller' })], []],
    ['a change that is logged after the no-op that it provoked', [call({ user: 'node-agent', at: 'later' }), call({})], []],
    ['a change that overtook a no-op', [call({ user: 'node-agent' }), call({ at: 'later', precondition: '6' })], []],
    ['a write that is answered with its own precondition', [call({ at: 'then', precondition: '7' })], ['then controller: patch nodes/n1']],
    ['one that was refused', [call({}), call({ code: 409 })], []],
    ['a removal, which tells no version', [call({ revision: undefined }), call({ revision: undefined })], []],
  ])('%s', (_, calls, idle) => expect(problemsOf(...calls)).toEqual([[], idle]));

  it('name the pods that two programs evicted', () => {
    const calls = [evicted('controller', 'web-1'), evicted('machine-controller', 'web-1'), evicted('controller', 'web-2')];
    expect(problemsOf(...calls)[0]).toEqual(['shop/web-1 by controller and machine-controller']);
    expect(problemsOf(evicted('controller', 'web-1'), evicted('controller', 'web-1'))[0]).toEqual([]);
  });

  it('are counted per node, kind and program', () => {
    const ours = withIdle([
      call({ revision: '1' }),
      call({ revision: '2', subresource: 'status' }),
      call({ revision: '3', user: 'machine-controller', plural: 'machines' }),
      call({ revision: undefined, plural: 'selfsubjectaccessreviews' }),
    ]);
    const original = withIdle([
      ...[4, 5, 6].map((revision) => call({ revision: `${revision}`, user: 'machine-controller-manager' })),
      call({ revision: '7', user: 'machine-controller', plural: 'machines' }),
    ]);
    const { lines, share } = compare({ ours, original }, 2);
    expect(lines.map((line) => line.split(/\s+/))).toEqual([
      ['writes', 'per', 'node', 'ours', 'beside', 'manager', 'machines'],
      ['machines', '0.0', '0.5', '0.0', '0.5'],
      ['nodes', '0.5', '0.0', '1.5', '0.0'],
      ['nodes/status', '0.5', '0.0', '0.0', '0.0'],
      ['all', '1.0', '0.5', '1.5', '0.5'],
    ]);
    expect(share).toBe(0.5);
  });
});
