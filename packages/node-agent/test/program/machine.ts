import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import {
  appendFileSync,
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

export const packageRoot = join(import.meta.dirname, '../..');
/** One per worker, so that no test starts a file that another is writing. */
export const program = join(packageRoot, `.tsbuild/program-${process.env['JEST_WORKER_ID']}.mjs`);

export const bundleProgram = (): void => bundle('src/bin.ts', program);

/** Makes one file of a program and all that it imports. */
export function bundle(entry: string, outfile: string): void {
  const { status, stderr } = spawnSync(
    process.execPath,
    [join(packageRoot, '../../scripts/bundle-program.mjs'), join(packageRoot, entry), outfile],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(stderr);
}

const scripts = {
  systemctl: [
    '[ -f "$INPLACE_ROOT/run/systemctl.sh" ] && . "$INPLACE_ROOT/run/systemctl.sh"',
    'if [ "$1" = show ]; then printf "MainPID=1\\nRestartUSec=100ms\\n"; exit; fi',
    'echo "$@" >> "$INPLACE_ROOT/jobs.log"',
    '# A kubelet without a certificate gets one by means of its bootstrap kubeconfig.',
    'cd "$INPLACE_ROOT/var/lib/kubelet" && [ "$*" = "restart -- kubelet.service" ] && [ -f kubeconfig-bootstrap ] || exit 0',
    '[ -f pki/kubelet-client-current.pem ] && exit',
    'cp kubeconfig-bootstrap kubeconfig-real; mkdir -p pki; echo "new certificate" > pki/kubelet-client-current.pem',
  ].join('\n'),
  ctr: [
    '[ -f "$INPLACE_ROOT/run/ctr.sh" ] && . "$INPLACE_ROOT/run/ctr.sh"',
    '[ "$1" = version ] && exit',
    'shift 3; for last; do :; done',
    'case "$0 $*" in *mount*) [ -d "$last" ] && printf "kubelet of an image" > "$last/kubelet" || true;; esac',
  ].join('\n'),
  'update-os': [
    'echo "$@" >> "$INPLACE_ROOT/updates.log"',
    'sleep 1',
    'printf \'PRETTY_NAME="Test Linux %s"\\n\' "$2" > "$INPLACE_ROOT/etc/os-release"',
    'echo boot-2 > "$INPLACE_ROOT/run/boot-id"',
  ].join('\n'),
};

export interface MachineOptions {
  /** How the agent reaches its API server. Default: by its URL, without credentials. */
  readonly access?: object;
  /** Further keys of the agent's config. */
  readonly settings?: object;
  readonly files?: Readonly<Record<string, string>>;
}

/** A directory that stands for a machine, and the agent's process on it. */
export async function startMachine(
  server: string,
  { access = { server }, settings, files = {} }: MachineOptions = {},
) {
  const root = mkdtempSync(join(tmpdir(), 'inplace-machine-'));
  const health = createServer((_, response) =>
    response.writeHead(existsSync(join(root, 'run/kubelet-hangs')) ? 500 : 200).end(),
  ).listen(0, '127.0.0.1');
  await new Promise((resolve) => health.once('listening', resolve));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const [name, lines] of Object.entries(scripts)) {
    write(`opt/${name}`, `#!/bin/sh\n${lines}\n`);
    chmodSync(join(root, 'opt', name), 0o755);
  }
  write('etc/os-release', 'PRETTY_NAME="Test Linux 1.0.0"\n');
  write('run/boot-id', 'boot-1\n');
  for (const [path, text] of Object.entries(files)) write(path, text);
  write(
    'agent.yaml',
    JSON.stringify({
      nodeName: 'node-1',
      root,
      ...access,
      probePort: 0,
      systemctl: [join(root, 'opt/systemctl')],
      ctr: [join(root, 'opt/ctr')],
      kubeletHealthURL: `http://127.0.0.1:${(health.address() as AddressInfo).port}/healthz`,
      timeouts: { poll: '50ms', osRetryPause: 0.1 },
      ...settings,
    }),
  );

  const processes: ChildProcess[] = [];
  return {
    root,
    write,
    remove: (path: string): void => rmSync(join(root, path)),
    startAgent: (...nodeFlags: readonly string[]): ChildProcess => {
      const child = spawn(
        process.execPath,
        [...nodeFlags, program, '--config', join(root, 'agent.yaml')],
        {
          stdio: ['ignore', 'ignore', 'pipe'],
        },
      );
      child.stderr?.on('data', (chunk: Buffer) => appendFileSync(join(root, 'agent.log'), chunk));
      processes.push(child);
      return child;
    },
    read: (path: string): string | undefined => readIfPresent(join(root, path)),
    stop: async (): Promise<void> => {
      await Promise.all(processes.map(kill));
      health.close();
      // The agent's commands outlive it and may still write. Unlike rmSync, rm lists the directory
      // again for each retry.
      await rm(root, { recursive: true, force: true, maxRetries: 10 });
    },
  };
}

/** One call, because the agent may delete the file at any moment. */
function readIfPresent(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    return undefined;
  }
}

async function kill(child: ChildProcess): Promise<void> {
  // Output that is still in the pipe would be written to a directory that is gone.
  child.stderr?.removeAllListeners('data').resume();
  if (child.kill('SIGKILL')) await exitOf(child);
}

/** Polls until it is so; the test's own timeout is the limit. */
export async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 20));
}

/** Resolves once the process has ended and all its output is read. */
export const exitOf = (child: ChildProcess): Promise<number | null> =>
  new Promise((resolve) => child.once('close', (code) => resolve(code)));
