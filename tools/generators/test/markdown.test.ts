import { expect, it } from '@jest/globals';
import { table } from '../src/markdown.js';

it.each([
  ['a <b>', '| a &lt;b> |'],
  ['`<b>`', '| `<b>` |'],
  ['a|b `c|d`', '| a\\|b `c\\|d` |'],
  ['a\nb', '| a b |'],
])('a table keeps %j as the text of one cell', (text, row) =>
  expect(table(['Head'], [[text]]).at(-1)).toBe(row),
);

it('a table leaves out an empty column', () =>
  expect(table(['A', 'B'], [['a', '']])).toEqual(['| A |', '| --- |', '| a |']));
