import type { AuditedCall } from '../../src/checks/audit-log.js';
import { describe, expect, it } from '@jest/globals';
import { drainersCheck } from '../../src/interop/scenes/audit.js';
import { compare } from '../../src/interop/scenes/figures.js';

const call = (more: Partial<AuditedCall>): AuditedCall => ({
  verb: 'patch',
  user: 'controller',
  code: 200,
  at: '2026-11-30T12:00:00Z',
  plural: 'nodes',
  namespace: undefined,
  name: 'n1',
  subresource: undefined,
  ...more,
});
const evicted = (user: string, name: string): AuditedCall =>
  call({ verb: 'create', plural: 'pods', namespace: 'shop', subresource: 'eviction', user, name });
const problemsOf = (...calls: readonly AuditedCall[]): readonly string[] =>
  drainersCheck(calls).problems;

describe('writes of a rollout', () => {
  it('name the pods that two programs evicted', () => {
    const calls = [
      evicted('controller', 'web-1'),
      evicted('machine-controller', 'web-1'),
      evicted('controller', 'web-2'),
    ];
    expect(problemsOf(...calls)).toEqual(['shop/web-1 by controller and machine-controller']);
    expect(problemsOf(evicted('controller', 'web-1'), evicted('controller', 'web-1'))).toEqual([]);
  });

  it('are counted per node, kind and program', () => {
    const machines = call({ user: 'machine-controller', plural: 'machines' });
    const manager = call({ user: 'machine-controller-manager' });
    const ours = [
      call({}),
      call({ subresource: 'status' }),
      machines,
      call({ plural: 'selfsubjectaccessreviews' }),
    ];
    const original = [manager, manager, manager, machines];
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
