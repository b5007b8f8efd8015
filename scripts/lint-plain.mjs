// A plugin of oxlint. It refuses the packed code for which oxlint has no rule of its own, and the
// wide comments that the formatter leaves alone. See docs/maintainers/writing-code.md.

const width = 100;

/** These wrap a value without changing it. */
const wrappers = ['TSAsExpression', 'TSNonNullExpression', 'TSSatisfiesExpression'];

/** The literal that each kind of pattern takes apart. */
const literalForPattern = { ArrayPattern: 'ArrayExpression', ObjectPattern: 'ObjectExpression' };

/** Whether the value is a literal that is built only for the pattern to take it apart again. */
function isPacked(pattern, value) {
  if (wrappers.includes(value.type)) return isPacked(pattern, value.expression);
  if (value.type === 'ConditionalExpression') {
    return isPacked(pattern, value.consequent) && isPacked(pattern, value.alternate);
  }
  if (value.type !== literalForPattern[pattern.type]) return false;
  // A spread does real work, as in `const [first] = [...names]`.
  const members = value.elements ?? value.properties;
  return members.every((member) => member?.type !== 'SpreadElement');
}

const noPackedDeclaration = {
  create(context) {
    const check = (node, pattern, value) => {
      if (value === null || !isPacked(pattern, value)) return;
      context.report({ node, message: 'Declare or assign each variable on a line of its own.' });
    };
    return {
      VariableDeclarator: (node) => check(node, node.id, node.init),
      AssignmentExpression: (node) => check(node, node.left, node.right),
    };
  },
};

/** Whether the expression is a whole statement, or the first or last part of a loop's header. */
function standsAlone(node) {
  const { parent } = node;
  if (parent.type === 'ForStatement') return parent.test !== node;
  return parent.type === 'ExpressionStatement';
}

/** `no-return-assign` and `no-multi-assign` report an assignment below these. */
const coveredByOxlint = ['ReturnStatement', 'ArrowFunctionExpression', 'VariableDeclarator'];

const noAssignmentAsValue = {
  create(context) {
    const check = (node) => {
      if (standsAlone(node)) return;
      context.report({ node, message: 'Change the variable in a statement of its own.' });
    };
    return {
      AssignmentExpression(node) {
        if (!coveredByOxlint.includes(node.parent.type)) check(node);
      },
      UpdateExpression: check,
    };
  },
};

/** Whether the node is a part of a conditional. A callback is read by itself, so it is not. */
function isInConditional({ parent }) {
  if (parent === null || parent.type.includes('Function')) return false;
  return parent.type === 'ConditionalExpression' || isInConditional(parent);
}

/** `no-nested-ternary` sees only a conditional that is a whole branch of another one. */
const noInnerConditional = {
  create: (context) => ({
    ConditionalExpression(node) {
      const isBranch = node.parent.type === 'ConditionalExpression' && node.parent.test !== node;
      if (isBranch || !isInConditional(node)) return;
      const message = 'This conditional is inside another one. Name its value, or return early.';
      context.report({ node, message });
    },
  }),
};

/** An address and a directive cannot be wrapped. */
const isTooWide = (line) => line.length > width && !/https?:\/\/|oxlint-disable/.test(line);

const commentWidth = {
  create: (context) => ({
    Program() {
      const { lines } = context.sourceCode;
      const message = `Wrap this comment at ${width} columns, on lines of its own.`;
      for (const { loc } of context.sourceCode.getAllComments()) {
        const commentLines = lines.slice(loc.start.line - 1, loc.end.line);
        if (commentLines.some(isTooWide)) context.report({ loc, message });
      }
    },
  }),
};

export default {
  meta: { name: 'plain' },
  rules: {
    'comment-width': commentWidth,
    'no-assignment-as-value': noAssignmentAsValue,
    'no-inner-conditional': noInnerConditional,
    'no-packed-declaration': noPackedDeclaration,
  },
};
