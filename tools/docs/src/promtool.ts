import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Block } from './page.js';

export const needsPromtool = ({ code }: Block): boolean => /^(\$ )?promtool /m.test(code);

export const promtoolFolder = (scratch: string): string => join(scratch, 'prometheus/usr/bin');

/**
 * Whether pages can run promtool. If it is missing, Debian's package is only unpacked: installing
 * it would start a Prometheus server.
 */
export function providePromtool(scratch: string): boolean {
  const cwd = join(scratch, 'prometheus');
  mkdirSync(cwd, { recursive: true });
  const succeeds = (program: string, ...args: string[]): boolean =>
    spawnSync(program, args, { cwd, timeout: 600_000 }).status === 0;
  const isUnpacked = (): boolean => existsSync(join(promtoolFolder(scratch), 'promtool'));
  if (isUnpacked() || succeeds('promtool', '--version')) return true;
  // Newer distributions have a separate package for it.
  const download = (): boolean =>
    ['promtool', 'prometheus'].some((name) => succeeds('apt-get', 'download', name));
  if (!download() && succeeds('apt-get', 'update')) download();
  for (const file of readdirSync(cwd).filter((name) => name.endsWith('.deb'))) {
    execFileSync('dpkg-deb', ['--extract', file, '.'], { cwd });
  }
  return isUnpacked();
}
