import type { UpdateStep } from '@gardener-inplace/validation';
import type { ImpactNote, PoolFate, PoolImpact, Trigger } from '@gardener-inplace/worker-pool';
import { h, type VNode } from 'vue';
import { badge, hint, list, panel } from './elements.js';
import { describeError, isProfileError, type PoolPath, type Review } from './review-texts.js';

const fates: Readonly<Record<PoolFate, string>> = {
  inPlaceAuto: 'The nodes are updated in place.',
  inPlaceManual: 'The nodes are updated in place when you select them.',
  rolled: 'The machines are replaced.',
  untouched: 'No update is rolled out.',
  added: 'The pool is created.',
  removed: 'The pool and its machines are deleted.',
  undecided: 'The effect is unknown.',
};

function headline({ errors, notes }: Review): (VNode | string)[] {
  if (errors.length > 0 && errors.every(isProfileError)) {
    return [badge('Not checked', 'warning'), " Paste the Shoot's CloudProfile to get a verdict:"];
  }
  if (errors.length > 0) return [badge('Refused', 'bad'), ' The Shoot breaks these rules:'];
  if (notes.length > 0) {
    return [
      badge('Partly checked', 'warning'),
      ' The Shoot breaks none of the rules that could be checked.',
    ];
  }
  return [badge('Allowed', 'good'), ' The change breaks no rule.'];
}

const verdict = (review: Review): VNode =>
  panel('Verdict', [
    h('p', { role: 'status' }, headline(review)),
    list(review.errors, describeError),
    ...review.notes.map((note) => hint(`Note: ${note}.`)),
  ]);

/**
 * The values are those of the pool's hash, where an image's name and version are joined without a
 * space.
 */
const describeTrigger = ({ item, path, before = 'not set', after = 'not set' }: Trigger): string =>
  item === 'machineImage' ? `${path} changes` : `${path}: ${before} → ${after}`;

function describeNote({ code, path, detail }: ImpactNote): VNode {
  const text = `${path}: ${detail}`;
  return code === 'other' || code === 'unknown'
    ? hint(text)
    : h('p', [badge('Warning', 'warning'), ` ${text}`]);
}

const poolImpact = ({
  pool,
  fate,
  drains,
  triggers,
  atOnce,
  unreached,
  shrinks = [],
  providerDecides = [],
  notes = [],
  error,
}: PoolImpact) => [
  h('p', [
    h('strong', pool),
    ' ',
    badge(fate),
    ` ${fates[fate]}`,
    drains && ' Each node is drained first.',
  ]),
  ...triggers.map((each) => hint(describeTrigger(each))),
  ...atOnce.map((each) => hint(`Applied without a drain: ${describeTrigger(each)}`)),
  ...unreached.map((each) => hint(`Applied to new machines only: ${describeTrigger(each)}`)),
  ...shrinks
    .filter((path) => !notes.some((note) => note.path === path))
    .map((path) => hint(`May delete machines: ${path}`)),
  ...providerDecides.map((path) =>
    hint(`May replace machines, depending on the provider: ${path}`),
  ),
  ...notes.map(describeNote),
  error && hint(`${JSON.stringify(error.value)} ${error.detail}`),
];

const impact = ({ pools, errors, hibernation, waitsForWindow }: Review): VNode =>
  panel('Impact', [
    !errors.every(isProfileError) && hint('A refused change has no effect. If it were accepted:'),
    hibernation && hint('No node is updated. A hibernated Shoot wakes up with new machines.'),
    waitsForWindow && hint('The change waits for the next maintenance window.'),
    list(pools, poolImpact) ?? hint('The Shoot has no worker pool.'),
  ]);

const step = ({ kubernetes, image, expired, controlPlane }: UpdateStep): VNode =>
  h('li', [
    `Kubernetes ${kubernetes} on ${image.name} ${image.version}`,
    expired && ` (expired: ${expired.join(', ')})`,
    controlPlane && `, with the control plane at ${controlPlane}`,
  ]);

function poolPath({ pool, possible, steps, reasons }: PoolPath): VNode[] {
  const title = (text: string): VNode => h('p', [h('strong', pool), ` ${text}`]);
  if (!possible) {
    return [
      title('cannot reach these versions in place, as the current Shoot is:'),
      ...reasons.map((each) => hint(describeError(each))),
    ];
  }
  return [
    title(
      steps.length === 1
        ? 'needs one update:'
        : `needs ${steps.length} updates, one after the other:`,
    ),
    h('ol', steps.map(step)),
  ];
}

function updatePaths({ paths }: Review): VNode[] {
  if (typeof paths === 'string') return [hint(paths)];
  const items = list(paths, poolPath);
  if (items === undefined) return [hint('No in-place pool changes its Kubernetes or OS version.')];
  return [items, hint('A path assumes that nothing else changes in the current Shoot.')];
}

export const reviewPanels = (review: Review): VNode[] => [
  verdict(review),
  impact(review),
  panel('Update path', updatePaths(review)),
];
