import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { fillIn, gardenletSteps } from '../../src/interop/agents/gardenlet-secrets.js';

const file = (text: string): string =>
  `inline:\n  data: ${Buffer.from(text).toString('base64')}\n  encoding: b64\n`;

describe("gardenlet's Secrets", () => {
  it.each([
    [
      'apiServer:\n  server: https://api.example.com\nserver: {}\n',
      'apiServer:\n  server: https://127.0.0.1:1\nserver: {}\n',
    ],
    ['CA 1', 'the real CA'],
    ['#!/bin/sh\necho CA 1\n', '#!/bin/sh\necho CA 1\n'],
  ])('have the file %j as %j', (recorded, used) => {
    expect(fillIn(file(recorded), 'https://127.0.0.1:1', new Map([['CA 1', 'the real CA']]))).toBe(
      file(used),
    );
  });

  it('fail the scene if the program that makes them is missing', async () => {
    const missing = join(import.meta.dirname, 'no-such-program');
    await expect(gardenletSteps(missing)).rejects.toMatchObject({ code: 'ENOENT' });
  });
});
