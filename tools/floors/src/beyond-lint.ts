// .oxlintrc.json keeps the pure packages pure. These are the ways around it.
import type { Source, Tree } from './source.js';
import type { Finding } from './workspaces.js';

/** The globals that lint refuses in pure packages. */
export const impureGlobals = (lintConfig: string): readonly string[] => {
  const { overrides } = JSON.parse(lintConfig) as { overrides: { rules: { 'no-restricted-globals'?: string[] } }[] };
  const globals = overrides.flatMap(({ rules }) => rules['no-restricted-globals']?.slice(1) ?? []);
  if (globals.length === 0) throw new Error('.oxlintrc.json restricts no globals');
  return globals;
};

const exceptions: Readonly<Record<string, string>> = {
  // The default of `onWarning`. It changes no result, and lint allows only `console.warn`.
  'packages/worker-pool/src/node-config/node-agent-secret.ts': 'declare console',
  // The default of `now` in the handlers, which answer a request that is being made now.
  'packages/admission-handlers/src/options.ts': 'use new Date()',
};

export const purityFindings = ({ file, identifiers }: Source, globals: readonly string[]): Finding[] =>
  [...new Set(identifiers.flatMap(([node, parent]) => impurity(node, parent, globals) ?? []))]
    .filter((what) => what !== exceptions[file])
    .map((what) => ({ where: file, what: `is pure, and may not ${what}` }));

/** The scope that swc gives a name that the file does not declare. */
const undeclared = 1;

const impurity = (
  node: Tree,
  { type = '', callee, property, operator, arguments: args }: Tree,
  globals: readonly string[],
): string | undefined => {
  const name = node.value ?? '';
  // After `declare const process`, lint takes it for a local variable.
  if (globals.includes(name)) return node.ctxt === undeclared ? undefined : `declare ${name}`;
  if (name !== 'Date' && name !== 'Math') return undefined;
  if (type === 'NewExpression' && callee === node) return args?.[0] && !args[0].spread ? undefined : `use new ${name}()`;
  const isType = ['TsTypeReference', 'TsTypeQuery', 'TsExpressionWithTypeArguments'].includes(type);
  // Lint judges `Date.now`, but cannot follow `const clock = Date`.
  return isType || operator === 'instanceof' || property?.type === 'Identifier' ? undefined : `use ${name} except as ${name}.member`;
};

const directive = /\/\/\s*(?:ox|es)lint-disable[\w-]*(.*)|\/\*\s*(?:ox|es)lint-disable[\w-]*([^]*?)\*\//g;
const architectureRules = /no-restricted|no-cycle|no-nodejs-modules|max-lines|consistent-type-imports|\ball\b/;

/** Comments that turn off all rules, or one that guards the architecture. */
export const directiveFindings = ({ file, text }: Source): Finding[] =>
  [...text.matchAll(directive)]
    .map(([, line, block]) => (line ?? block ?? '').split('--')[0] ?? '')
    .filter((rules) => !/\w/.test(rules) || architectureRules.test(rules))
    .map((rules) => ({ where: file, what: `may not turn off ${rules.trim() || 'all lint rules'}` }));
