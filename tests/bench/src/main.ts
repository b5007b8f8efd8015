// `npm run bench`. Rows go to standard output, and everything else to standard error.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chooseMeasurements, type Flags } from './choice.js';
import { formatResult, type Result } from './results.js';

const usage = `usage: npm run bench -- [--all] [--only TEXT] [--smoke] [--json]

Runs the comparisons. Each holds us against something that a user could pick instead, or against a
physical floor.
  --all        also runs the ceilings, which only notice that we got slower or larger
  --only TEXT  runs the rows of both kinds whose name contains the text
  --smoke      measures in short rounds, and leaves out what takes long
  --json       prints one object a line`;

function readFlags() {
  const flag = { type: 'boolean' } as const;
  return parseArgs({
    options: {
      all: flag,
      only: { type: 'string' },
      smoke: flag,
      json: flag,
      help: { type: 'boolean', short: 'h' },
    },
  }).values;
}

/**
 * Each measurement has a process of its own. Otherwise its figures would depend on the code that V8
 * compiled for those before it, and on their garbage.
 * @returns how the process ended: its exit code, or the signal
 */
async function measureApart(
  flags: Flags,
  position: number,
  report: (result: Result) => void,
): Promise<unknown> {
  const file = join(import.meta.dirname, 'measurement-process.js');
  // Unlike JSON, this serialization keeps Infinity and NaN.
  const child = fork(file, [JSON.stringify(flags), String(position)], {
    serialization: 'advanced',
  });
  child.on('message', report);
  const [code, signal] = await once(child, 'close');
  return code ?? signal;
}

async function main(): Promise<number> {
  const flags = readFlags();
  if (flags.help) {
    console.log(usage);
    return 0;
  }
  if (flags.only === '') throw new Error('--only needs a part of the name of a row.');
  const chosen = chooseMeasurements(flags);
  if (chosen.length === 0) {
    const known = chooseMeasurements({ all: true, smoke: flags.smoke });
    const names = new Set(known.flatMap(({ measurement }) => measurement.names));
    const noRow = flags.smoke ? 'No row that --smoke runs' : 'No row';
    const problem = `${noRow} has "${flags.only}" in its name. There are:`;
    throw new Error([problem, ...names].join('\n  '));
  }

  const counts = { passed: 0, failed: 0, skipped: 0 };
  const report = (result: Result): void => {
    counts[result.result] += 1;
    console.log(flags.json ? JSON.stringify(result) : formatResult(result));
  };
  for (const [position, { kind, measurement }] of chosen.entries()) {
    const end = await measureApart(flags, position, report);
    if (end !== 0) {
      const name = measurement.names.join(', ');
      report({ kind, name, reason: `its process ended with ${String(end)}`, result: 'failed' });
    }
  }
  if (!flags.all && flags.only === undefined) {
    console.error('Left out: the ceilings. Run them too with `npm run bench -- --all`.');
  }
  if (flags.smoke) console.error('Left out by --smoke: the rows that take long.');
  console.error(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
  return counts.failed > 0 ? 1 : 0;
}

process.exitCode = await main().catch((error: Error) => {
  console.error(error.message);
  return 1;
});
