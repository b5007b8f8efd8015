// A plugin of oxlint. It refuses the packed code for which oxlint has no rule of its own, and the
// wide comments that the formatter leaves alone. See docs/maintainers/writing-code.md.

const width = 100;

/** These wrap a value without changing it. */
const wrappers = ['ParenthesizedExpression', 'TSAsExpression', 'TSSatisfiesExpression'];

/** The literal that each kind of pattern takes apart. */
const literalForPattern = { ArrayPattern: 'ArrayExpression', ObjectPattern: 'ObjectExpression' };

/** Whether the value is a literal that is built only for the pattern to take it apart again. */
function isPacked(pattern, value) {
  if (wrappers.includes(value.type)) return isPacked(pattern, value.expression);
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

/** An assignment stands alone here. */
const statements = ['ExpressionStatement', 'ForStatement'];

/** `no-return-assign` and `no-multi-assign` report an assignment here. */
const coveredByOxlint = ['ReturnStatement', 'ArrowFunctionExpression', 'VariableDeclarator'];

const noAssignmentAsValue = {
  create(context) {
    const check = (node, allowedParents) => {
      if (allowedParents.includes(node.parent.type)) return;
      context.report({ node, message: 'Change the variable in a statement of its own.' });
    };
    return {
      AssignmentExpression: (node) => check(node, [...statements, ...coveredByOxlint]),
      UpdateExpression: (node) => check(node, statements),
    };
  },
};

/** An address cannot be wrapped. */
const isTooWide = (line) => line.length > width && !line.includes('https://');

const commentWidth = {
  create: (context) => ({
    Program() {
      const { lines } = context.sourceCode;
      for (const { loc } of context.sourceCode.getAllComments()) {
        if (!lines.slice(loc.start.line - 1, loc.end.line).some(isTooWide)) continue;
        context.report({ loc, message: `Wrap this comment at ${width} columns.` });
      }
    },
  }),
};

export default {
  meta: { name: 'plain' },
  rules: {
    'no-packed-declaration': noPackedDeclaration,
    'no-assignment-as-value': noAssignmentAsValue,
    'comment-width': commentWidth,
  },
};
