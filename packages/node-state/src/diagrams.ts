// The table of transitions as a picture.

export { dotDiagram, mermaidDiagram, svgDiagram } from './node/diagram.js';
