import { expect, it } from '@jest/globals';
import { errorDetail } from '@gardener-inplace/node-update/internal';
import { execute } from '../../src/adapters/execute.js';

it.each(['log', 'error'])(
  'a signed URL that is longer than the quoted output (console.%s) stays secret',
  async (stream) => {
    const environment = {
      TEXT: `Get "https://images.example/blob?token=${'x'.repeat(3000)}&signature=SECRET": timeout`,
    };
    const script = `console.${stream}(process.env.TEXT); process.exitCode = 1`;
    const options = { deadlineMilliseconds: 600_000, environment, discardsOutput: true };
    const detail = await execute([process.execPath], ['-e', script], options).catch(errorDetail);
    expect(detail).toContain('"https://images.example": timeout');
  },
);

const shell = (script: string) => ['/bin/sh', '-c', script];

it.each([
  ['is missing', ['/no/such/program'], { kind: 'notStarted', output: '' }],
  ['gets a signal', shell('kill -TERM $$'), { kind: 'killed', output: '' }],
  ['exits with 1', shell('echo stopping; exit 1'), { kind: 'failed', output: 'stopping' }],
  ['only prints that it timed out', shell('echo "a: timed out"; exit 1'), { kind: 'failed' }],
])('the error of a program that %s says so in its fields', async (_, program, fields) => {
  const running = execute(program, [], { deadlineMilliseconds: 600_000 });
  await expect(running).rejects.toMatchObject(fields);
});

it('a program that passes its deadline counts as killed', async () => {
  const running = execute(['sleep', '600'], [], { deadlineMilliseconds: 1 });
  await expect(running).rejects.toMatchObject({ kind: 'killed' });
});
