// In Node 20, `{ ...node, phase }` gets a new hidden class every time it runs. That makes it five
// to ten times slower than other objects, and slows down all code that reads it. A spread that is
// not the first member does not have that cost, and spreading null adds nothing.
import { parseAst } from 'rolldown/parseAst';

/**
 * Adds the offset of each spread that begins an object with further members.
 * @param {any} node
 * @param {number[]} offsets
 */
function findSpreads(node, offsets) {
  if (typeof node !== 'object' || node === null) return offsets;
  const [first, second] = node.type === 'ObjectExpression' ? node.properties : [];
  if (first?.type === 'SpreadElement' && second !== undefined) offsets.push(first.start);
  for (const key in node) findSpreads(node[key], offsets);
  return offsets;
}

/**
 * Rewrites `{ ...a, b }` to `{ ...null, ...a, b }`, which has the same value. Every line keeps its
 * number.
 * @param {string} code
 * @param {'js' | 'ts'} lang
 * @returns {string}
 */
export function fastSpreads(code, lang) {
  if (!/\{\s*\.\.\./.test(code)) return code;
  const offsets = findSpreads(parseAst(code, { lang }), []).sort((a, b) => a - b);
  return [0, ...offsets].map((from, index) => code.slice(from, offsets[index])).join('...null, ');
}
