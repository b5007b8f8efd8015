import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runSuite } from './suite.js';

const usage = `Usage: pnpm agent-crashes [OPTIONS] [NAME...]

Kills the node agent at its file, process and API operations, and checks how the node ends up.
NAME is a case, or the beginning of names, such as "ca" or "system/boot-old".

  --all          play every case instead of a sample
  --every-point  also make cases of crashes that leave the same world as an earlier one
  --list         print the names of the cases
  --trace        print the operations and the agent's log`;

async function main(): Promise<boolean> {
  const flag = { type: 'boolean' } as const;
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { all: flag, 'every-point': flag, list: flag, trace: flag, help: flag },
  });
  if (values.help === true || process.platform !== 'linux') {
    console.log(values.help === true ? usage : 'skipped: the node agent runs only on Linux.\n0 passed, 0 failed, 1 skipped');
    return true;
  }
  process.umask(0o022);
  // Files in memory take less processor time.
  const folder = realpathSync(mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'agent-crashes-')));
  // Agents end by themselves when their channel closes.
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
  return runSuite(folder, { ...values, everyPoint: values['every-point'], names: positionals });
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error(`agent-crashes: ${error instanceof Error ? error.message : String(error)}`);
  console.log('0 passed, 1 failed, 0 skipped');
  process.exitCode = 1;
}
// Cases may still be running if one of them hangs.
process.stdout.write('', () => process.exit());
