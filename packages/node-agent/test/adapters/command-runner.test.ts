import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { createCommandRunner } from '../../src/adapters/command-runner.js';

const root = mkdtempSync(join(tmpdir(), 'inplace-commands-'));
afterAll(() => rmSync(root, { recursive: true }));

it('the OS update command is looked up below the configured root', async () => {
  // It fails, because a success would be followed by a sync of the disk.
  writeFileSync(join(root, 'update-os'), '#!/bin/sh\necho below the root; exit 3', { mode: 0o755 });
  const result = await createCommandRunner({ root, supervise: false }).run(
    { command: '/update-os', args: [], deadlineMilliseconds: 600_000, attempt: `test-${root}` },
    new AbortController().signal,
  );
  expect(result).toMatchObject({ exitCode: 3, output: 'below the root\n' });
});
