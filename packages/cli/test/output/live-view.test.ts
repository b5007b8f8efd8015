import { describe, expect, it } from '@jest/globals';
import { createLiveView } from '../../src/output/live-view.js';

function play(isTTY: boolean): string {
  let text = '';
  const view = createLiveView({ write: (part) => (text += part), isTTY, columns: 16, rows: 3 });
  view.update('a line that is too long\nb\nc\n');
  view.update('done\u0007');
  view.update('done\u0007');
  view.log('note');
  return text.replaceAll('\u001B[', '^').replaceAll(/\^\?7[hl]/g, '');
}

describe('a live view', () => {
  it('fits the terminal, erases exactly what it drew, and keeps log lines above it', () => {
    expect(play(true)).toBe('a line that is …\n… 2 more lines\n^2F^Jdone\\x07\n^1F^Jnote\ndone\\x07\n');
  });

  it('appends every change in full to a pipe', () => {
    expect(play(false)).toBe('a line that is too long\nb\nc\n\ndone\\x07\nnote\n');
  });
});
