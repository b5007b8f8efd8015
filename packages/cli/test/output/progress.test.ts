import { describe, expect, it } from '@jest/globals';
import { withProgress } from '../../src/output/progress.js';

describe('progress', () => {
  it.each([
    [true, 999, []],
    [true, 1300, ['1000', '1200']],
    [false, 1300, []],
  ])(
    'on a terminal (%s), a read of %d ms shows %j and leaves nothing behind',
    async (isTTY, duration, shown) => {
      let text = '';
      let time = 0;
      const read = async (report: (line: () => string) => void): Promise<void> => {
        for (; time < duration; time += 1) report(() => `after ${time}`);
      };
      const write = (part: string): void => {
        text += part;
      };
      await withProgress({ isTTY, write }, read, () => time);
      expect([...text.matchAll(/after (\d+)/g)].map(([, count]) => count)).toEqual(shown);
      expect(text.split('\u001B[J').at(-1)).not.toContain('after');
    },
  );
});
