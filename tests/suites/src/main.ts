// `npm run NAME -- ARGUMENTS`: NAME/command.ts translates the arguments, and jest runs the project
// NAME.
import { join } from 'node:path';
import { buildArgv, runCLI } from 'jest';
import { type Command, optionsVariable } from './command.js';
import { startedIn, totalsOf } from './totals.js';

const config = join(import.meta.dirname, '../jest.config.mjs');
const jestFlag = /^(-t|--(testNamePattern|verbose|json|outputFile|reporters))(=|$)/;

async function main([name = '', ...args]: readonly string[]): Promise<number> {
  const first = args.findIndex((arg) => jestFlag.test(arg));
  const own = first === -1 ? args : args.slice(0, first);
  const forJest = args.slice(own.length);
  const argv = await buildArgv(['--selectProjects', name, '--config', config, ...forJest]).catch(
    (error: Error) => {
      throw new Error(`${error.message}\nPut the options of ${name} before ${forJest[0]}.`);
    },
  );
  if (argv._.length > 0) throw new Error(`put ${argv._.join(' ')} before jest's options`);
  const { command } = (await import(`./${name}/command.js`)) as { readonly command: Command };
  const run = await command(own, argv.testNamePattern);
  if (typeof run === 'number') return run;

  process.env[optionsVariable] = JSON.stringify(run.options ?? {});
  const patterns = [run.pattern, argv.testNamePattern].filter((pattern) => pattern !== undefined);
  if (patterns.length > 0) {
    argv.testNamePattern =
      patterns.length === 1
        ? patterns[0]!
        : `^${patterns.map((each) => `(?=.*(?:${each}))`).join('')}`;
  }
  if (run.atOnce !== undefined) argv['maxConcurrency'] = run.atOnce;
  const { results } = await runCLI(argv, [config]);

  const { length } = startedIn(results);
  if (length === 0 && results.success) {
    console.log('no test has such a name');
  } else if (run.stories !== undefined) {
    console.log(
      `${length} ${run.stories} in ${Math.round((Date.now() - results.startTime) / 60_000)} min`,
    );
  }
  const { passed, failed, skipped } = totalsOf(results, run.stories !== undefined);
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
  return failed === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  console.log('0 passed, 1 failed, 0 skipped');
  return 1;
});
// A test that ran out of time may still be running.
process.stderr.write('', () => process.stdout.write('', () => process.exit()));
