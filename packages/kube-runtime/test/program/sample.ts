import { runProgram, StartError, systemClock } from '../../src/index.js';
import { sleep } from '../../src/clock/sleep.js';
import { configTypes } from '../../src/program/config-schema.js';
import { defineConfig } from '../../src/program/define-config.js';

const format = defineConfig<{ readonly end: string; readonly probePort?: number }>(
  configTypes.object(
    'Settings.',
    { end: configTypes.string('How to end.'), probePort: configTypes.port('Port.') },
    ['end'],
  ),
);

await runProgram({
  name: 'sample',
  version: '1.2.3',
  summary: 'Ends as it is told.',
  // The test passes the YAML in place of a path.
  readConfig: async (text) => format.parse(text, 'sample.yaml'),
  warningsOf: ({ end }) => (end === 'code' ? ['end is odd'] : []),
  run: async ({ config, signal, serveProbes, defer }) => {
    const url = await serveProbes();
    defer('first', () => console.log('first'));
    defer('second', () => console.log('second'));
    if (config.end === 'error') {
      throw new StartError('BROKEN', { where: 'here', detail: 'it broke', help: 'repair it' });
    }
    if (config.end === 'code') return url === undefined ? 3 : 4;
    const readiness = async (): Promise<number> => (await fetch(`${url}/readyz`)).status;
    console.log(await readiness());
    process.kill(process.pid, 'SIGTERM');
    await sleep(systemClock, 60_000, signal);
    console.log(await readiness());
    return 0;
  },
});
