// A plugin of oxlint. Its own rules refuse `Date.now`, `Math.random` and globals such as `process`
// in the pure packages. These two refuse the ways around them.

/** The parents of a name that is used as a type, or compared with `instanceof`. */
const harmless = ['TSTypeReference', 'TSTypeQuery', 'TSInterfaceHeritage', 'BinaryExpression'];

const isHarmless = ({ parent }) => {
  if (parent.type === 'NewExpression') {
    return parent.arguments.length > 0 && parent.arguments[0].type !== 'SpreadElement';
  }
  if (parent.type === 'MemberExpression') return !parent.computed;
  return harmless.includes(parent.type);
};

const noClockOrRandomness = {
  create: (context) => ({
    Identifier(node) {
      if (node.name !== 'Date' && node.name !== 'Math') return;
      if (isHarmless(node)) return;
      const message =
        'A pure package takes the time as an argument. Use only `new Date(value)`, `Date.name` and `Math.name`.';
      context.report({ node, message });
    },
  }),
};

/** Every runtime has these, and they touch nothing outside. */
const encodings = ['TextEncoder', 'TextDecoder', 'atob', 'btoa'];

const noDeclaredGlobals = {
  create(context) {
    const refuse = (node) => {
      if (!node.declare) return;
      if (node.declarations?.every(({ id }) => encodings.includes(id.name))) return;
      const message = `A pure package declares no global other than ${encodings.join(', ')}.`;
      context.report({ node, message });
    };
    return { VariableDeclaration: refuse, TSDeclareFunction: refuse, TSModuleDeclaration: refuse };
  },
};

export default {
  meta: { name: 'purity' },
  rules: {
    'no-clock-or-randomness': noClockOrRandomness,
    'no-declared-globals': noDeclaredGlobals,
  },
};
