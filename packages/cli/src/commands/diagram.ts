// `kubectl inplace diagram` prints the phases of a node and their transitions as a diagram.
import { dotDiagram, mermaidDiagram, svgDiagram } from '@gardener-inplace/node-state/diagrams';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';

const renderers = new Map([
  ['mermaid', mermaidDiagram],
  ['dot', dotDiagram],
  ['svg', svgDiagram],
]);

export async function execute({ flags, stdout }: Call): Promise<void> {
  const { format = 'mermaid' } = flags;
  const render = renderers.get(format);
  if (render === undefined) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace diagram --format',
      detail: `${JSON.stringify(format)} is not a diagram format`,
      help: 'mermaid, dot or svg',
    });
  }
  stdout.write(render());
}
