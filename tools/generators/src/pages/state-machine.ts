import {
  type Actor,
  type Phase,
  phaseMeanings,
  phases,
  possibleTransitions,
  type Transition,
  transitions,
} from '@gardener-inplace/node-state';
import { conditionReasonOf, holdsSlot } from '@gardener-inplace/node-state/internal';
import { blocks, page, prose, sentence, table } from '../markdown.js';
import type { Generated } from '../output.js';

/**
 * One arrow for each pair of phases. With a labeled arrow for each transition, the picture is too
 * wide to read.
 */
function diagram(): string[] {
  const arrows = transitions
    .filter(({ from, to }) => from !== to)
    .map(({ from, to }) => `  ${from} --> ${to}`);
  return ['```mermaid', 'stateDiagram-v2', '  [*] --> Idle', ...new Set(arrows), '```'];
}

const actors: Readonly<Record<Actor, string>> = {
  orchestrator: "This project's controller, or your own controller built on the libraries.",
  agent: "This project's node agent.",
  user: 'You, with the plugin or by changing labels.',
  'gardener-node-agent': "Gardener's node agent. It does not report that it has begun an update.",
  'machine-controller-manager': "Gardener's controller that selects nodes for their update.",
};

function whetherUnavailable(phase: Phase): string {
  if (phase === 'Selected') return 'Only under `roll`';
  return holdsSlot(phase) ? 'Yes' : 'No';
}

const phaseRow = (phase: Phase): readonly string[] => [
  `[\`${phase}\`](#${phase.toLowerCase()})`,
  sentence(phaseMeanings[phase]),
  whetherUnavailable(phase),
  phase === 'Idle' ? '' : `\`${conditionReasonOf(phase)}\``,
];

const transitionRow = ({ on, by, to, then, why }: Transition): readonly string[] => [
  `\`${on}\` by \`${by}\``,
  `\`${to}\``,
  why,
  then.join(', ') || 'none',
];

const chapter = (phase: Phase): string[] =>
  blocks(
    [`### ${phase}`],
    table(
      ['Event', 'Next phase', 'Reason', 'Effects'],
      possibleTransitions(phase).map(transitionRow),
    ),
  );

export function stateMachine(): Generated {
  const lines = blocks(
    ['# Node phases'],
    prose(`During an in-place update, a node moves through phases, which \`kubectl inplace status\` shows. The phase follows from the Node's
      [labels, annotations and conditions](labels.md). This page lists all ${phases.length} phases and the ${transitions.length} transitions
      between them, for looking up a phase or writing your own controller. For an introduction, read
      [The life of a node](../how-it-works.md#the-life-of-a-node).

      Normally, a node goes from \`Idle\` through \`Candidate\`, \`Draining\`, \`Ready\`, \`Updating\` and \`Succeeded\` back to \`Idle\`.
      The phase \`Ready\` means ready for the update. It is unrelated to the Node condition \`Ready\`.`),
    ['## Phases'],
    table(
      [
        'Phase',
        'Meaning',
        'Counts against `maxUnavailable`',
        'Reason of the condition `InPlaceUpdate`',
      ],
      phases.map(phaseRow),
    ),
    ['## Actors'],
    prose('Each transition is caused by one of these actors.'),
    table(
      ['Actor', 'Who that is'],
      Object.entries(actors).map(([actor, meaning]) => [`\`${actor}\``, meaning]),
    ),
    ['## Diagram'],
    prose(
      'Each arrow stands for one or more of the events below. You can also [step through them in your browser](../try/node.md).',
    ),
    diagram(),
    ['## Transitions'],
    prose(`In the [node-state library](../libraries/node-state.md), \`transitionFor\` looks up the effects of an event, \`encodeEffects\`
      turns the effects into one patch, and \`decodeNode\` reads the phase from a Node, in either [vocabulary](labels.md).
      The tables below quote the events, reasons and effects as the library returns them, with these terms:`),
    table(
      ['Term', 'Meaning'],
      [
        ['template', 'What the nodes of the pool should run.'],
        ['slot', 'One of the places that `maxUnavailable` allows.'],
        ['claim', 'The annotations that say which update a node was selected for, and when.'],
        ['gate, ready mark', 'The label or condition that allows the agent to start.'],
        ['marks', 'The labels, annotations and conditions of an update.'],
      ],
    ),
    ...phases.map(chapter),
  );
  return {
    outputs: [page('docs/reference/state-machine.md', 'the tables of packages/node-state', lines)],
  };
}
