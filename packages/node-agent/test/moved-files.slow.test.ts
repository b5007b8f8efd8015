import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import { createAgentFiles } from '../src/adapters/rooted-files.js';
import {
  annotationsOf,
  checksumOf,
  config,
  type ConfigParts,
  textFile,
} from '../../node-update/test/fixture.js';
import {
  apply,
  newNode,
  settle,
  withContainerd,
  withPorts,
} from '../../node-update/test/shoot/shoot-node.js';

const scratch = mkdtempSync(join(tmpdir(), 'inplace-moved-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Applies the configs to real files, and expects the last one to get through. */
async function diskAfter(first: OperatingSystemConfig, ...later: readonly OperatingSystemConfig[]) {
  const root = mkdtempSync(join(scratch, 'root-'));
  mkdirSync(join(root, 'usr/lib/modules'), { recursive: true });
  symlinkSync('usr/lib', join(root, 'lib'));
  const node = withPorts(newNode(first), { files: createAgentFiles(root) });
  await settle(node);
  for (const osc of later) await apply(node, osc);
  expect(annotationsOf(node)[marks.appliedChecksum]).toBe(checksumOf(later.at(-1) ?? first));
  return {
    read: (path: string) => readFileSync(join(root, path), 'utf8'),
    stat: (path: string) => statSync(join(root, path)),
  };
}

const unit = '/etc/systemd/system/a.service';
const dropIn = `${unit}.d/b.conf`;
const file = (path: string): ConfigParts => ({ files: [textFile(path, 'text')] });
const asUnit = { units: [{ name: 'a.service', content: 'text' }] };
const asDropIn = { units: [{ name: 'a.service', dropIns: [{ name: 'b.conf', content: 'text' }] }] };

it.each<[string, ConfigParts, ConfigParts, string]>([
  ['a file that becomes a unit', file(unit), asUnit, unit],
  ['a unit that becomes a file', asUnit, file(unit), unit],
  ['a file that becomes a drop-in', file(dropIn), asDropIn, dropIn],
  ['a drop-in that becomes a file', asDropIn, file(dropIn), dropIn],
  ['a path that loses a double slash', file('/etc//a'), file('/etc/a'), '/etc/a'],
  ['a path that went through a link', file('/lib/a'), file('/usr/lib/a'), '/usr/lib/a'],
  ['a file that becomes a directory', file('/etc/a'), file('/etc/a/b'), '/etc/a/b'],
  ['a directory that becomes a file', file('/etc/a/b/c'), file('/etc/a'), '/etc/a'],
])('%s is on the node afterwards', async (_, before, after, path) => {
  expect((await diskAfter(config(before), config(after))).read(path)).toBe('text');
});

it('a config that names a directory as a file can be corrected, and the directory stays', async () => {
  const disk = await diskAfter(config(), config(file('/usr/lib')), config(file('/usr/lib/a')));
  expect(disk.stat('/usr/lib/modules').isDirectory()).toBe(true);
});

describe('a config.toml among the files', () => {
  const toml = '/etc/containerd/config.toml';
  const withFile = withContainerd(
    {},
    { files: [textFile(toml, 'version = 2\noom_score = 1', 0o600)] },
  );

  it("gets the pool's settings", async () => {
    expect((await diskAfter(withFile)).read(toml)).toMatch(/oom_score = 1.*pause:1/s);
  });

  it('stays without its entry, and keeps its mode', async () => {
    const disk = await diskAfter(withFile, withContainerd({ sandboxImage: 'pause:2' }));
    expect([disk.read(toml), disk.stat(toml).mode & 0o777]).toEqual([
      expect.stringContaining('pause:2'),
      0o600,
    ]);
  });
});
