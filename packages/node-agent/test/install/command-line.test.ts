import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { runInstaller } from '../../src/install/command-line.js';

const root = mkdtempSync(join(tmpdir(), 'inplace-install-'));
afterAll(() => rmSync(root, { recursive: true }));

it('install reports a misspelt key as an invalid config, not as an unwritable file', async () => {
  const config = join(root, 'agent.yaml');
  writeFileSync(config, 'nodename: a');
  await expect(
    runInstaller('install', ['--root', root, '--config', config], join(root, 'agent')),
  ).rejects.toMatchObject({ code: 'CONFIG_INVALID' });
});
