import { startProbeServer } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

/** Reports the end of a pass, with its error message if it failed. */
export type OnPass = (failure?: string) => void;

/** A pass ends at least every 20 seconds. The first lists of a large cluster may take minutes. */
const stuckMilliseconds = 10 * 60_000;

const unusable = (detail: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace roll --probe-port', detail, help: 'use a free port such as 8081, or 0 for any' });

/** Serves /healthz and /readyz on `--probe-port` while `work` runs. An unreachable API server affects readiness only. */
export async function withProbes<T>(call: Call, work: (onPass: OnPass) => Promise<T>): Promise<T> {
  const port = call.flags['probe-port'];
  if (port === undefined) return work(() => undefined);
  if (!/^\d+$/.test(port) || Number(port) > 65_535) throw unusable(`${JSON.stringify(port)} is not a port`);
  const passOf = (failure?: string) => ({ failure, time: Date.parse(nowOf(call)) });
  let last = passOf('the pool has not been read yet');
  const server = await startProbeServer({
    port: Number(port),
    healthz: { loop: () => (Date.parse(nowOf(call)) - last.time > stuckMilliseconds ? 'no pass has ended for 10 minutes' : undefined) },
    readyz: { pool: () => last.failure },
  }).catch((error: NodeJS.ErrnoException) => {
    throw unusable(`port ${port} cannot be opened (${error.code ?? 'unknown'})`);
  });
  writeLine(call.stderr, `note: serving /healthz and /readyz on port ${server.port}`);
  try {
    return await work((failure) => void (last = passOf(failure)));
  } finally {
    await server.stop();
  }
}
