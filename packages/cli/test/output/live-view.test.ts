import { describe, expect, it } from '@jest/globals';
import { createLiveView } from '../../src/output/live-view.js';

function play(isTTY: boolean): string {
  let text = '';
  const write = (part: string): void => {
    text += part;
  };
  const view = createLiveView({ write, isTTY, columns: 16, rows: 3 });
  view.update('a line that is too long\nb\nc\n');
  view.update('done\u0007');
  view.update('done\u0007');
  view.log('note');
  return text.replaceAll('\u001B[', '^').replaceAll(/\^\?7[hl]/g, '');
}

describe('a live view', () => {
  it('fits the terminal, erases exactly what it drew, and keeps log lines above it', () => {
    expect(play(true)).toBe(
      'a line that is …\n… 2 more lines\n^2F^Jdone\\x07\n^1F^Jnote\ndone\\x07\n',
    );
  });

  it('lets the terminal wrap a command, and erases all its rows', () => {
    let text = '';
    const view = createLiveView({
      write: (part) => {
        text += part;
      },
      isTTY: true,
      columns: 16,
      rows: 4,
    });
    view.update('kubectl inplace retry gpu-1\nb\nc\n');
    view.update('');
    expect(text.replaceAll('\u001B[', '^')).toBe(
      '^?7l^?7hkubectl inplace retry gpu-1^?7l\n… 2 more lines\n^?7h^3F^J^?7l^?7h',
    );
  });

  it('appends every change in full to a pipe', () => {
    expect(play(false)).toBe('a line that is too long\nb\nc\n\ndone\\x07\nnote\n');
  });
});
