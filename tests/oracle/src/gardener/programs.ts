import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { firstLine, whyNoGo } from '../harness/go-program.js';

/** Programs around Gardener's own code, one folder each in `go/gardener`. */
export type GardenerProgram =
  | 'gardener-apiserver'
  | 'gardener-controller-manager'
  | 'machine-controller'
  | 'machine-controller-manager'
  | 'node-agent'
  | 'node-agent-authorizer'
  | 'seed'
  | 'validation';

/** The file of a program that was built, or one line that says why it was not. */
export type Built =
  | { readonly ok: true; readonly file: string }
  | { readonly ok: false; readonly reason: string };

const sources = fileURLToPath(new URL('../../go/', import.meta.url));
/**
 * `auto` lets a Go from 1.21 on fetch the one that go.mod asks for. The control plane is built the
 * same way, so both share what Go compiled.
 */
const environment = { GOTOOLCHAIN: 'auto', GOFLAGS: '', GOWORK: 'off', CGO_ENABLED: '0' };

/** Where programs are kept, for every clone on the machine: other sources are another folder. */
function programFolder(env: NodeJS.ProcessEnv = process.env): string {
  const hash = createHash('sha256');
  for (const module of ['gardener', 'protocol']) {
    const files = readdirSync(`${sources}${module}`, { recursive: true, encoding: 'utf8' }).filter(
      (file) => /\.(go|mod|sum)$/.test(file),
    );
    for (const file of files.sort()) {
      hash.update(file).update(readFileSync(join(sources, module, file)));
    }
  }
  const caches = env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return join(
    caches,
    'gardener-inplace',
    'gardener',
    `${process.platform}-${process.arch}-${hash.digest('hex').slice(0, 12)}`,
  );
}

/** The release of a module that the programs are built with, for example `v1.155.2`. */
export function releaseOf(module: string): string {
  const line = readFileSync(`${sources}gardener/go.mod`, 'utf8').split('\n');
  const version = line.map((text) => text.trim().split(' ')).find(([path]) => path === module)?.[1];
  if (version === undefined) throw new Error(`go.mod does not require ${module}`);
  return version;
}

/**
 * Downloads a module that the programs are built with, unless Go has it already.
 * @returns the folder with the module's files
 * @throws Error if Go is not installed, or cannot download the module
 */
export function downloadModule(module: string): string {
  const reason = whyNoGo();
  if (reason !== undefined) throw new Error(reason);
  const { stdout, stderr } = spawnSync('go', ['mod', 'download', '-json', module], {
    cwd: `${sources}gardener`,
    encoding: 'utf8',
    env: { ...process.env, ...environment },
  });
  const answer = JSON.parse(stdout || '{}') as { Dir?: string; Error?: string };
  if (answer.Dir === undefined) {
    throw new Error(`${module} can't be downloaded: ${answer.Error ?? firstLine(stderr)}`);
  }
  return answer.Dir;
}

/**
 * Builds a program once per machine. The first one takes minutes, since it compiles Gardener and
 * Kubernetes' libraries.
 * @param report called before each step that takes long
 */
export function buildGardenerProgram(
  name: GardenerProgram,
  report: (line: string) => void = () => undefined,
): Built {
  const folder = programFolder();
  const file = join(folder, name);
  if (existsSync(file)) return { ok: true, file };
  const reason = whyNoGo();
  if (reason !== undefined) return { ok: false, reason };
  report(`building Gardener's ${name}; the first time takes minutes`);
  mkdirSync(folder, { recursive: true });
  const draft = mkdtempSync(join(folder, '.draft-'));
  try {
    // gardener-node-agent's config file is named after its version.
    const flags = `-s -w -X k8s.io/component-base/version.gitVersion=${releaseOf('github.com/gardener/gardener')}`;
    const options = ['build', '-trimpath', '-ldflags', flags, '-o', `${draft}/`, `./${name}`];
    const built = spawnSync('go', options, {
      cwd: `${sources}gardener`,
      encoding: 'utf8',
      env: { ...process.env, ...environment },
    });
    if (built.status !== 0) {
      return { ok: false, reason: `${name} can't be built: ${firstLine(built.stderr ?? '')}` };
    }
    // Whoever looks meanwhile finds the whole program or none.
    renameSync(join(draft, name), file);
    return { ok: true, file };
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}
