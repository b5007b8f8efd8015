import { describe, expect, it } from '@jest/globals';
import { table } from '../../src/output/block.js';
import { renderMarkdown } from '../../src/output/markdown.js';
import { lines } from '../run-command.js';

describe('renderMarkdown', () => {
  it('renders headings, tables, paragraphs and nested lists', () => {
    const blocks = [
      table(['NAME', 'SIZE'], [['gpu', 3]]),
      ['Causes:', '  one', '    deep', '  two'],
    ];
    const comment = { title: 'All', summary: [['a', 'b']], sections: [{ heading: 'One', blocks }] };
    expect(renderMarkdown(comment)).toBe(
      lines(
        '### All\n',
        '- a\n- b\n',
        '#### One\n',
        '| NAME | SIZE |\n| --- | --- |\n| gpu | 3 |\n',
        'Causes:\n',
        '* one\n  * deep\n* two',
      ),
    );
  });

  it.each([
    ['garden-dev/shop runs 1.35.4 (twice).', 'garden-dev/shop runs 1.35.4 (twice).'],
    ['ask @org/team about #12 or GH-12', 'ask `@org/team` about `#12` or `GH-12`'],
    ['<img src=x> <!-- &amp;', '`<img src=x> <!-- &amp;`'],
    [
      '[a](https://example.com) or www.example.com',
      '`[a](https://example.com)` or `www.example.com`',
    ],
    ['**a** _b_ ~~c~~ :tada: $x$', '`**a** _b_ ~~c~~ :tada: $x$`'],
    ['a`b ``', '``` a`b `` ```'],
    ['one\n# two\r\n---', 'one `#` two `---`'],
    ['1. first', '`1.` first'],
    ['\u001B[2J', '`\\x1b[2J`'],
  ])('keeps %j as text', (text, expected) => {
    expect(renderMarkdown({ title: text, summary: [[text]] })).toBe(
      `### ${expected}\n\n${expected}\n`,
    );
  });

  it.each([
    ['a|b', '`a\\|b`'],
    ['a\\|b', '`a\\\\\\|b`'],
    ['', '`<none>`'],
  ])('keeps %j in its cell', (cell, expected) => {
    expect(renderMarkdown({ title: 'T', summary: [table(['A'], [[cell]])] })).toContain(
      `\n| ${expected} |\n`,
    );
  });

  const many = (count: number, text = 'line') =>
    Array.from({ length: count }, (_, n) => `${text}${n}`);
  const sections = (count: number, text: string) =>
    many(count, text).map((heading) => ({ heading, blocks: [many(20, text)] }));

  it.each([
    ['many sections', [], sections(3000, 'shoot'), /of 2\d{3} sections: shoot\d+, .* more\. Use/],
    ['long and wide names', [], sections(30, '字`|'.repeat(2000)), /all or the end of 29 sections/],
    ['one long block', [many(30_000)], sections(1, 'last'), /29950 more lines[^]*#### last0/],
  ])('fits a comment with %s, and says what it leaves out', (_, summary, rest, omission) => {
    const text = renderMarkdown({ title: 'T', summary, sections: rest });
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(60_000);
    expect(text).toMatch(omission);
  });

  it('leaves nothing out of what fits', () => {
    expect(renderMarkdown({ title: 'T', summary: [many(3000)] })).toMatch(/- line2999\n$/);
    expect(renderMarkdown({ title: 'T', summary: [[many(3000).join(', ')]] })).toContain(
      'line1500',
    );
  });
});
