import { marks } from '@gardener-inplace/api';
import { blocks, page, prose, table } from '../markdown.js';
import type { Generated } from '../output.js';
import { documentedStrings, packageSources, type Source } from './package-sources.js';

interface Label {
  readonly key: string;
  /** Such as `Node annotation`. */
  readonly kind: string;
  readonly setBy: string;
  readonly meaning: string;
}

/**
 * The constants and properties with a doc comment such as `Node label, set by the controller. The
 * node needs an update.`
 */
const labelsIn = (source: Source): Label[] =>
  documentedStrings(source, /\w+:|(?:export )?const \w+ =/).flatMap(({ value, comment }) => {
    const [, kind, setBy = '', meaning = ''] =
      /^([^.]+ (?:label|annotation|taint|condition)), set by ([^.]+)\. (.+)/.exec(comment) ?? [];
    return kind === undefined ? [] : [{ key: value, kind, setBy, meaning }];
  });

/** The API version and the sources of Events look like keys, but are not. */
const ownKey = /(?<=')inplace\.gardener\.cloud\/(?!(?:v1alpha1|controller|conductor)')[\w-]+(?=')/g;

/** A label is in the first chapter that has it. */
const chapters: readonly {
  readonly title: string;
  readonly intro: string;
  readonly has: (label: Label) => boolean;
}[] = [
  {
    title: 'Labels and annotations that you set',
    intro:
      'These control a rollout. Where the table names a command of the plugin, prefer that command.',
    has: ({ setBy }) => setBy.startsWith('you'),
  },
  {
    title: 'Node labels, taints and conditions',
    intro:
      'These show which pool a node belongs to, and the [phase](state-machine.md) of its update.',
    has: ({ kind }) => kind.startsWith('Node') && kind !== 'Node annotation',
  },
  {
    title: 'Node annotations',
    intro:
      'The programs keep the details of an update here. Do not edit these annotations unless a message or this manual tells you to.',
    has: ({ kind }) => kind === 'Node annotation',
  },
  {
    title: 'On other objects',
    intro: "Machines, MachineSets and MachineDeployments exist only for a Shoot's pools.",
    has: () => true,
  },
];

const introduction = `The controller and the node agent coordinate an update through labels, annotations, taints and conditions. This page
  says what each of them means and who sets it, starting with those that you set yourself. The conditions of an InPlacePool are under
  [its status](inplacepool.md#status).

  "The controller" stands for the program that runs the rollout. Depending on the
  [kind of pool](../how-it-works.md#kinds-of-pool), that is this project's controller, machine-controller-manager,
  \`kubectl inplace roll\` or your program with \`runNodeRollout\`. Not every program sets every key.

  Some facts have two spellings, called vocabularies: \`gep\` is that of the proposal GEP-0031, and \`shipped\` is what Gardener uses. This
  project reads both. The policy's [\`vocabulary\`](policy.md#other-fields) chooses which is written.`;

const renderLabelRow = ({ key, kind, setBy, meaning }: Label): string[] => [
  `\`${key}\``,
  `${kind}, set by ${setBy}`,
  meaning,
];

export function labels(): Generated {
  const sources = packageSources();
  const all = sources.flatMap(labelsIn).sort((a, b) => (a.key < b.key ? -1 : 1));
  const sections = chapters.map((chapter) => {
    const own = all.filter((label) => chapters.find(({ has }) => has(label)) === chapter);
    return blocks(
      [`## ${chapter.title}`],
      prose(chapter.intro),
      table(['Key', 'Kind', 'Meaning'], own.map(renderLabelRow)),
    );
  });
  const used = new Set([
    ...Object.values(marks),
    ...sources.flatMap(({ text }) => text.match(ownKey) ?? []),
  ]);
  const problems = [...used]
    .filter((key) => !all.some((label) => label.key === key))
    .map(
      (key) =>
        `${key} needs a constant with a doc comment such as "Node annotation, set by the controller. Meaning."`,
    );
  const lines = blocks(['# Labels and annotations'], prose(introduction), ...sections);
  return {
    outputs: [page('docs/reference/labels.md', 'the doc comments of the keys', lines)],
    problems,
  };
}
