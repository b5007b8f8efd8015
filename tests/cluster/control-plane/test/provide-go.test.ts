import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { findGo } from '../src/assets/find-go.js';
import { provideGo } from '../src/assets/provide-go.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'go-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const install = (home: string, version: string): string =>
  `PATH=/bin:/usr/bin; mkdir -p ${home}; printf '#!/bin/sh\\necho ${version}\\n' >${home}/go; chmod +x ${home}/go`;
const micromamba = install('"$4"/bin', 'go1.26.1');
const apt = (version: string) => ({
  'apt-cache': `echo 'Version: 2:${version}~1'`,
  'apt-get': `[ "$1" = update ] && exit; ${install('"$XDG_CACHE_HOME"/bin', `go${version}`)}`,
});
const failure = (reason: string) => ({
  ok: false,
  reason: `${reason}, and neither micromamba nor apt-get could install a recent one`,
});

it.each<[string, Readonly<Record<string, string>>, object]>([
  [
    'keeps a Go that will do',
    { go: 'echo go1.21.0', micromamba },
    { ok: true, version: 'go1.21.0' },
  ],
  ['installs a missing one with micromamba', { micromamba }, { ok: true, version: 'go1.26.1' }],
  [
    'puts it before one that is too old',
    { go: 'echo go1.19', micromamba },
    { ok: true, version: 'go1.26.1' },
  ],
  [
    'turns to apt-get if micromamba fails',
    { micromamba: 'echo disk full >&2; exit 1', ...apt('1.24') },
    { ok: true, version: 'go1.24' },
  ],
  ['does not install one that is too old', apt('1.19'), failure('Go is not installed')],
  ['says why there is none', { go: 'echo go1.19' }, failure('go1.19 is older than go1.21')],
])('%s', (_, programs, expected) => {
  const env = { PATH: join(folder, 'bin'), XDG_CACHE_HOME: folder };
  mkdirSync(env.PATH);
  for (const [name, script] of Object.entries(programs)) {
    writeFileSync(join(env.PATH, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  const lines: string[] = [];
  const provided = provideGo((line) => lines.push(line), env);
  expect(lines.includes('micromamba failed: disk full')).toBe(
    programs['micromamba']?.includes('disk full') === true,
  );
  expect(provided).toEqual(expected);
  expect(findGo(env).ok).toBe(provided.ok);
});
