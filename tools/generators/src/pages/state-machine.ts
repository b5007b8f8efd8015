import {
  type Actor,
  holdsSlot,
  type Phase,
  phaseMeanings,
  phases,
  possibleTransitions,
  type Transition,
  transitions,
} from '@gardener-inplace/node-state';
import { mermaidDiagram } from '@gardener-inplace/node-state/diagrams';
import { conditionReasonOf } from '@gardener-inplace/node-state/marks';
import { blockerCodes } from '@gardener-inplace/rollout';
import { page, plainItem as item } from '../markdown.js';
import type { Generated } from '../output.js';

/** Columns as wide as their widest cell, so that the page reads well as text too. */
function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = heads.map((head, column) => Math.max(3, head.length, ...rows.map((row) => row[column]?.length ?? 0)));
  const line = (cells: readonly string[]): string => `| ${cells.map((text, column) => text.padEnd(widths[column] ?? 0)).join(' | ')} |`;
  return [line(heads), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}

const actors: Readonly<Record<Actor, string>> = {
  orchestrator: 'this controller, or one that embeds a planner',
  agent: 'the agent on the node, of this project',
  user: 'a person, by labels',
  'gardener-node-agent': 'the agent of Gardener, which records no attempt',
  'machine-controller-manager': 'the orchestrator of Gardener',
};

const phaseRow = (phase: Phase): readonly string[] => [
  `[\`${phase}\`](#${phase.toLowerCase()})`,
  holdsSlot(phase) ? 'yes' : '',
  phase === 'Idle' ? '' : `\`${conditionReasonOf(phase)}\``,
];

const transitionItem = ({ on, by, to, then, why }: Transition): string =>
  item(`**\`${on}\`** by ${by} → ${to}. Why: ${why.replace(/\.$/, '')}. Effects: ${then.join(', ') || 'none'}.`);

const chapter = (phase: Phase): string => [`### ${phase}`, '', ...possibleTransitions(phase).map(transitionItem)].join('\n');

const renderPhases = (): string =>
  [
    '# Node state machine',
    '',
    `A node has ${phases.length} phases and ${transitions.length} transitions. This page is generated from the table that the code runs on.`,
    '`transitionFor` looks up the effects of an event, `encodeEffects` turns them into one patch, and `decodeNode` reads the',
    'phase back from the node, in either vocabulary.',
    '',
    '## Phases',
    '',
    table(['phase', 'holds a slot', 'condition `InPlaceUpdate`'], phases.map(phaseRow)),
    '',
    ...phases.map((phase) => item(`**${phase}**: ${phaseMeanings[phase]}`)),
    '',
    '## Actors',
    '',
    table(
      ['actor', 'who that is'],
      Object.entries(actors).map(([actor, meaning]) => [`\`${actor}\``, meaning]),
    ),
    '',
    '## Diagram',
    '',
    '```mermaid',
    mermaidDiagram().trimEnd(),
    '```',
    '',
    '## Transitions',
    '',
    phases.map(chapter).join('\n\n'),
    '',
  ].join('\n');

/** A trait decides the section of a code. Without one, what its wait needs does. */
const sections = {
  urgent: ['A person is needed at once'],
  planned: [
    'Planned waits',
    'These never raise the signal. A soak is planned only until it starts again. `AGENT` is planned too within its timeout,',
    'and so is `OTHER_POOL_FIRST` while that pool exists and needs no person.',
  ],
  person: ['Waits that a person has to end', 'These raise the signal after an hour without progress.'],
  wait: ['Waits that can end by themselves', 'These too raise it after an hour without progress.'],
  none: ['Nothing is pending'],
} as const;

const sectionOf = ({ needs, traits = [] }: (typeof blockerCodes)[keyof typeof blockerCodes]): keyof typeof sections =>
  traits.find((trait) => trait === 'urgent' || trait === 'planned') ?? needs;

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const reasonItems = (section: string): readonly string[] =>
  Object.entries(blockerCodes)
    .filter(([, entry]) => sectionOf(entry) === section)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([code, { meaning, help }]) => item(`\`${code}\`: ${meaning}. ${capitalized(help)}.`));

/** The list of the codes that a blocker can have. */
const renderReasons = (): string =>
  [
    '# Reason codes',
    '',
    '`status` and `explain` give each node one of these codes, with the cause and the command that helps. In a program it',
    'is the `code` of a `Blocker`, and this list is `blockerCodes`. Later releases may add codes. They are grouped by when',
    'a pool signals that it [needs a person](../concepts.md#when-a-pool-needs-a-person). A node that counts as failed raises',
    'that signal at once, whatever its code.',
    '',
    'While a wait is an ordinary part of a rollout, people see `ASKING`, `QUEUED`, `DRAIN`, `UPDATING` or `STARTING`',
    "instead. That is the blocker's `shownAs`. JSON output has both fields. For example, a disruption budget that is used",
    'up during a drain shows as `DRAIN` for five minutes, and then as `BUDGET_USED_UP`.',
    ...Object.entries(sections).flatMap(([section, [heading, ...note]]) => [
      '',
      `## ${heading}`,
      ...(note.length === 0 ? [] : ['', ...note]),
      '',
      ...reasonItems(section),
    ]),
    '',
  ].join('\n');

export const stateMachine = (): Generated => ({
  outputs: [
    page('docs/reference/state-machine.md', 'the tables of packages/node-state', [renderPhases()]),
    page('docs/reference/codes.md', 'the tables of packages/rollout', [renderReasons()]),
  ],
});
