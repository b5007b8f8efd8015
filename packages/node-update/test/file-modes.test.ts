import { describe, expect, it } from '@jest/globals';
import { type File, marks } from '@gardener-inplace/api';
import { buildNodeAgentSecret } from '@gardener-inplace/worker-pool/internal';
import { annotationsOf, config, runUntilIdle, settledNode, textFile } from './fixture.js';

const secretWith = (...files: readonly File[]) => buildNodeAgentSecret(config({ files }));
const warningsIn = (log: readonly string[]) =>
  log.filter((line) => line.startsWith('a file mode was probably meant as octal'));

describe('a file mode that was probably meant as octal', () => {
  it('is written as given, with a warning for each config', async () => {
    const memory = await settledNode(config());
    expect(warningsIn(memory.log)).toEqual([]);
    for (const content of ['first', 'second']) {
      memory.setSecret(secretWith(textFile('/opt/a', content, 755)));
      await runUntilIdle(memory);
    }
    expect(memory.files.get('/opt/a')).toMatchObject({ content: 'second', mode: 0o1363 });
    expect(annotationsOf(memory)[marks.heldBack]).toBeUndefined();
    const warning = expect.stringContaining('"field":"spec.files[2].permissions"');
    expect(warningsIn(memory.log)).toEqual([warning, warning]);
  });

  it('is not logged again when writing is retried', async () => {
    const memory = await settledNode(config());
    memory.setSecret(secretWith(textFile('/opt/a', 'a', 755)));
    const { files } = memory.ports;
    let failures = 2;
    const write: typeof files.write = (path, ...rest) => {
      if (path === '/opt/a' && failures > 0) {
        failures -= 1;
        return Promise.reject(new Error('disk full'));
      }
      return files.write(path, ...rest);
    };
    await runUntilIdle({ ...memory, ports: { ...memory.ports, files: { ...files, write } } });
    expect(memory.files.get('/opt/a')?.content).toBe('a');
    expect(warningsIn(memory.log)).toHaveLength(1);
  });
});
