// Draws the table of transitions as Mermaid, DOT or SVG.
import { type Phase, phases } from './phase.js';
import { type Transition, transitions } from './transitions.js';

/** Draws the transition table as a Mermaid state diagram. */
export function mermaidDiagram(): string {
  const edges = transitions.map(({ from, on, by, to }) => `  ${from} --> ${to}: ${on} (${by})`);
  return ['stateDiagram-v2', '  [*] --> Idle', ...edges, ''].join('\n');
}

/** Draws the transition table in Graphviz's DOT language. */
export function dotDiagram(): string {
  const nodes = phases.map((phase) => `  ${phase};`);
  const edges = transitions.map(
    ({ from, on, by, to }) => `  ${from} -> ${to} [label="${on}\\n${by}"];`,
  );
  return [
    'digraph node {',
    '  rankdir=LR;',
    '  node [shape=box, style=rounded];',
    ...nodes,
    ...edges,
    '}',
    '',
  ].join('\n');
}

// The sizes in the SVG picture, in pixels.
const columnWidth = 150;
const rowHeight = 34;
const headerHeight = 40;
const loopWidth = 30;
const loopHeight = 8;
const labelGap = 5;

const arrowHead =
  '<marker id="to" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 0L8 4L0 8z"/></marker>';

/**
 * Draws the transition table as an SVG picture, with a line for each phase and an arrow for each
 * transition.
 *
 * @example writeFileSync('node.svg', svgDiagram());
 */
export function svgDiagram(): string {
  const width = columnWidth * phases.length;
  const height = headerHeight + rowHeight * (transitions.length + 1);

  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="12" text-anchor="middle">`,
    `<defs>${arrowHead}</defs><rect width="${width}" height="${height}" fill="#fff"/>`,
    ...phases.map((phase) => drawPhase(phase, height)),
    ...transitions.map(drawTransition),
    '</svg>',
    '',
  ].join('\n');
}

/** Draws the name of a phase, and a vertical line below it. */
function drawPhase(phase: Phase, height: number): string {
  const x = columnCenter(phase);
  const heading = `<text x="${x}" y="24" font-weight="bold">${phase}</text>`;
  const line = `<path d="M${x} 32V${height}" stroke="#bbb"/>`;
  return heading + line;
}

/** Draws a labeled arrow in a row of its own. It is a loop if the phase does not change. */
function drawTransition({ from, on, by, to }: Transition, index: number): string {
  const y = headerHeight + rowHeight * (index + 1);
  const startX = columnCenter(from);
  const endX = columnCenter(to);

  const isLoop = from === to;
  const path = isLoop
    ? `M${startX} ${y - loopHeight}h${loopWidth}v${loopHeight}H${startX}`
    : `M${startX} ${y}H${endX}`;
  const labelX = isLoop ? startX + loopWidth + columnWidth / 2 : (startX + endX) / 2;

  const arrow = `<path d="${path}" fill="none" stroke="#000" marker-end="url(#to)"/>`;
  const label = `<text x="${labelX}" y="${y - labelGap}">${on} (${by})</text>`;
  return arrow + label;
}

const columnCenter = (phase: Phase): number => columnWidth * (phases.indexOf(phase) + 0.5);
