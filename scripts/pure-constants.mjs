// A bundler keeps a top-level constant that is computed, such as `const shape = object({…})`, even
// if nothing uses it, because the call might have an effect. In a pure package none has. So each is
// marked, and an import brings only what it uses.
//
// Computing a top-level constant of a pure package must therefore change nothing else.
/** @import { ESTree } from 'rolldown/utils' */
import { parseAst } from 'rolldown/parseAst';

const pureAnnotation = '/* @__PURE__ */ ';

/**
 * Whether every bundler sees that evaluating an expression has no effect. Reading a property,
 * spreading and arithmetic can all run code.
 * @param {ESTree.Node} node
 * @returns {boolean}
 */
function isInert(node) {
  switch (node.type) {
    case 'Literal':
    case 'Identifier':
    case 'ArrowFunctionExpression':
    case 'FunctionExpression':
    case 'ClassExpression':
      return true;
    case 'UnaryExpression':
      return node.argument.type === 'Literal';
    case 'TemplateLiteral':
      return node.expressions.length === 0;
    case 'ArrayExpression':
      return node.elements.every((element) => element === null || isInert(element));
    case 'ObjectExpression':
      return node.properties.every(
        (each) => each.type === 'Property' && !each.computed && isInert(each.value),
      );
    default:
      return false;
  }
}

/**
 * A mark covers a call, but not what its arguments do.
 * @param {ESTree.Expression} node
 */
function isPlainCall(node) {
  const isCall = node.type === 'CallExpression' || node.type === 'NewExpression';
  return isCall && node.callee.type === 'Identifier' && node.arguments.every(isInert);
}

/**
 * @param {string} code
 * @param {ESTree.Expression} value
 */
function marked(code, value) {
  const text = code.slice(value.start, value.end);
  if (isPlainCall(value)) {
    return code.endsWith(pureAnnotation, value.start) ? text : pureAnnotation + text;
  }
  const needsParentheses = text.startsWith('{') || value.type === 'SequenceExpression';
  return `${pureAnnotation}(() => ${needsParentheses ? `(${text})` : text})()`;
}

/**
 * Marks the value of each top-level variable of a module as free of effects. Every line keeps its
 * number.
 * @param {string} code
 * @returns {string}
 */
export function pureConstants(code) {
  const values = parseAst(code)
    .body.flatMap((statement) =>
      statement.type === 'VariableDeclaration' ? statement.declarations : [],
    )
    .flatMap(({ init }) => (init === null || isInert(init) ? [] : [init]));
  let result = '';
  let position = 0;
  for (const value of values) {
    result += code.slice(position, value.start) + marked(code, value);
    position = value.end;
  }
  return result + code.slice(position);
}
