import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { adapterFindings } from './adapters.js';
import { directiveFindings, impureGlobals, purityFindings } from './beyond-lint.js';
import { importFindings, packageFindings } from './dependencies.js';
import { mermaid, withGraph } from './graph.js';
import { isPure } from './plan.js';
import { readWorkspaces, type Finding, type Package } from './workspaces.js';

const page = 'docs/architecture.md';

/** Checks what oxlint and knip cannot. test/faults.ts shows which of the three reports what. */
export const checkFloors = (root: string, { redraw = false } = {}): Finding[] => {
  const read = (file: string): string => readFileSync(join(root, file), 'utf8');
  const workspaces = readWorkspaces(root);
  const packages = workspaces.filter((each): each is Package => each.name !== undefined);
  const files = workspaces.flatMap(({ sources, tests }) => [...sources, ...tests]);
  const globals = impureGlobals(read('.oxlintrc.json'));
  const drawn = withGraph(read(page), mermaid(packages));
  if (redraw && drawn !== undefined) writeFileSync(join(root, page), drawn);
  const drift = drawn === undefined ? 'lacks the markers of the package graph' : 'has an outdated package graph: run `pnpm floors --graph`';
  return [
    ...packages.flatMap((pkg) => packageFindings(pkg, read('docs/maintainers/dependencies.md'))),
    ...workspaces.flatMap(importFindings),
    ...packages.flatMap(({ name, sources }) => (isPure(name) ? sources : [])).flatMap((source) => purityFindings(source, globals)),
    ...files.flatMap(directiveFindings),
    ...adapterFindings(packages, files),
    ...(drawn === read(page) ? [] : [{ where: page, what: drift }]),
  ];
};
