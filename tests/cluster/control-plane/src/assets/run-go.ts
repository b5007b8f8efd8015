import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { ControlPlaneProblem } from '../problem.js';

/**
 * `auto` lets a Go from 1.21 on fetch the one that go.mod asks for. CGO would need a C compiler and
 * gains nothing.
 */
const environment = { GOTOOLCHAIN: 'auto', GOFLAGS: '', GOWORK: 'off', CGO_ENABLED: '0' };

/**
 * Runs the go command in the folder of a module; each line that it prints is reported.
 * @throws ControlPlaneProblem with Go's last lines when it fails
 */
export const runGo = async (
  folder: string,
  args: readonly string[],
  onLine: (line: string) => void,
): Promise<void> => {
  const child = spawn('go', args, {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...environment },
  });
  const last: string[] = [];
  createInterface({ input: child.stdout }).on('line', onLine);
  createInterface({ input: child.stderr }).on('line', (line) => {
    last.push(line);
    if (last.length > 20) last.shift();
    onLine(line);
  });
  const [code] = (await once(child, 'close')) as [number | null];
  if (code === 0) return;
  throw new ControlPlaneProblem('BUILD_FAILED', {
    where: `go ${args[0]}`,
    detail: `ended with ${code ?? 'a signal'}:\n${last.join('\n')}`,
    help: 'go must reach a module proxy and have 6 GB of disk',
  });
};
