import type { ChoiceReasonCode, VersionChoice } from '@gardener-inplace/validation';
import { h, type VNode } from 'vue';

/** A version of Kubernetes or, with a name, of an image. */
export type Choice = VersionChoice & { readonly name?: string };

export const formatChoice = ({ name, version }: Choice): string =>
  name === undefined ? version : `${name} ${version}`;

/** Our own wording for the usual reasons. The others show the rule's message. */
const wording: Partial<Record<ChoiceReasonCode, string>> = {
  DOWNGRADE: 'Older than the current version.',
  OTHER_IMAGE: 'An in-place pool keeps its operating system.',
  MACHINE_UNSUPPORTED: "Not built for this pool's machines.",
  UPDATE_IN_PROGRESS: 'Wait until the running update is done.',
  VERSION_SKEW: 'A pool must be at the version of the cluster, or at most three minors behind.',
  EXPIRED: 'This version has expired.',
};

function explainRefusal({ path, reasons }: Choice): string {
  if (path.length > 0) return `Takes ${path.length} updates: ${path.join(' → ')}.`;
  // Waiting does not help a version that is also refused for another reason.
  const reason =
    reasons.find(({ code }) => code in wording && code !== 'UPDATE_IN_PROGRESS') ?? reasons[0];
  return reason
    ? (wording[reason.code] ?? `${reason.detail.replace(/^./, (letter) => letter.toUpperCase())}.`)
    : '';
}

interface Props {
  readonly title: string;
  readonly choices: readonly Choice[];
  /** The label of the selected choice. Default: the current version. */
  readonly selected: string | undefined;
  readonly onSelect: (label: string) => void;
}

/** Radio buttons for the versions of one field. */
export function VersionList({ title, choices, selected, onSelect }: Props): VNode {
  const row = (choice: Choice): VNode => {
    const label = formatChoice(choice);
    const checked = selected === undefined ? choice.current : selected === label;
    return h('label', { key: label, class: 'choice' }, [
      h('input', {
        type: 'radio',
        name: title,
        checked,
        disabled: !choice.allowed,
        onChange: () => onSelect(label),
      }),
      h('span', { class: 'version' }, label),
      h('span', { class: 'badges' }, [
        choice.current && h('span', { class: 'badge current' }, 'current'),
        choice.classification !== 'supported' &&
          h('span', { class: 'badge' }, choice.classification),
      ]),
      !choice.allowed && h('span', { class: 'hint' }, explainRefusal(choice)),
    ]);
  };
  return h('fieldset', [h('legend', title), ...choices.map(row)]);
}
VersionList.props = ['title', 'choices', 'selected', 'onSelect'];
