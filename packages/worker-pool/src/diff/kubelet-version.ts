import { parseVersion, type Result } from '@gardener-inplace/api';
import { ok } from '../result.js';

/**
 * Whether a kubelet update changes the minor version and so needs a drain. The major version is
 * ignored.
 *
 * ```ts
 * minorUpdateResult('1.31.1', '1.31.9'); // { ok: true, value: false }
 * ```
 * Errors: a version that can't be parsed.
 *
 * @source gardener-node-agent, `CheckIfMinorVersionUpdate`
 */
export function minorUpdateResult(from: string, to: string): Result<boolean> {
  if (from === to) return ok(false);
  const before = parseVersion(from);
  const after = parseVersion(to);
  if (!before.ok) return before;
  return after.ok ? ok(before.value.minor !== after.value.minor) : after;
}
