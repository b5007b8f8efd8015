import { expect, it } from '@jest/globals';
import { paths } from '../../src/paths.js';
import { config, runUntilIdle, settledNode, textFile } from '../fixture.js';

it('a config that was stored just before a crash, and then withdrawn, does not stay on disk', async () => {
  const memory = await settledNode();
  const { files } = memory.ports;
  await files.write(
    paths.inProgress,
    JSON.stringify(config({ files: [textFile('/etc/token', 'withdrawn')] })),
    0o600,
  );
  await runUntilIdle(memory);
  expect(await files.read(paths.inProgress)).toEqual(await files.read(paths.lastApplied));
});
