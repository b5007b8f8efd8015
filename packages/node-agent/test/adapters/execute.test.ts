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
