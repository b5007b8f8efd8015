import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { findGo, type Go, judgeGo } from './find-go.js';
import { cacheHome } from './go-module.js';

const installMilliseconds = 300_000;

/** Returns the standard output, or undefined if the program is missing or fails. */
type Run = (program: string, ...args: readonly string[]) => string | undefined;

const runner =
  (report: (line: string) => void, env: NodeJS.ProcessEnv): Run =>
  (program, ...args) => {
    const options = {
      env: { ...env, DEBIAN_FRONTEND: 'noninteractive' },
      encoding: 'utf8',
      timeout: installMilliseconds,
    } as const;
    const { status, stdout, stderr, error } = spawnSync(program, args, options);
    if (status === 0) return stdout;
    report(
      `${program} failed: ${error?.message ?? stderr.trim().split('\n').slice(-3).join('\n')}`,
    );
    return undefined;
  };

function installFromConda(run: Run, env: NodeJS.ProcessEnv): void {
  const prefix = join(cacheHome(env), 'go');
  const isThere = (): boolean => existsSync(join(prefix, 'bin/go'));
  if (!isThere()) {
    run(
      'micromamba',
      'create',
      '--yes',
      '--prefix',
      prefix,
      '--override-channels',
      '-c',
      'conda-forge',
      'go-nocgo',
    );
  }
  if (isThere()) env['PATH'] = [join(prefix, 'bin'), env['PATH']].join(delimiter);
}

function installFromApt(run: Run): void {
  if (run('apt-get', 'update') === undefined) return;
  // Debian 12 has only Go 1.19.
  const offered = /^Version: (?:\d+:)?(1\.\d+)/m.exec(
    run('apt-cache', 'show', 'golang-go') ?? '',
  )?.[1];
  if (judgeGo(`go${offered}`).ok) {
    run('apt-get', 'install', '--yes', '--no-install-recommends', 'golang-go');
  }
}

/**
 * Finds Go. If it is missing or too old, installs it with micromamba or apt-get, and adds it to the
 * PATH in `env`.
 */
export function provideGo(
  report: (line: string) => void,
  env: NodeJS.ProcessEnv = process.env,
): Go {
  const present = findGo(env);
  if (present.ok) return present;
  report(`${present.reason}; looking for one to install`);
  for (const install of [installFromConda, installFromApt]) {
    install(runner(report, env), env);
    const installed = findGo(env);
    if (installed.ok) return installed;
  }
  return {
    ok: false,
    reason: `${present.reason}, and neither micromamba nor apt-get could install a recent one`,
  };
}
