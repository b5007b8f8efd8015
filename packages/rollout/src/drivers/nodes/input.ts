import { isRecord, nearMisses, requireOptions } from '@gardener-inplace/api';
import type { Shape } from '@gardener-inplace/node-state/internal';
import { factShapes } from '../../objects/shapes.js';
import { setAsideKinds } from '../../core/record/set-aside.js';
import type { NodesOptions, NodesSnapshot } from './types.js';

/**
 * Throws for whatever would otherwise be left out without notice: a plan without a node, a gate or
 * a fact allows too much.
 */
export function requireValidInput(snapshot: NodesSnapshot, options: NodesOptions): void {
  requireOptions('planNodes', snapshot, ['nodes', 'pods', 'budgets', 'target'], ['record']);
  const [mistake] = [...snapshotMistakes(snapshot), ...optionMistakes(options)];
  if (mistake !== undefined) {
    throw new TypeError(`planNodes: ${mistake}${mistake.endsWith('?') ? '' : '.'}`);
  }
}

const optionalFields: readonly (keyof NodesSnapshot)[] = [
  'otherNodes',
  'evictions',
  'volumes',
  'replicas',
  'shootInfo',
  'answers',
  'setAside',
  'steering',
  'unwritable',
  'heartbeats',
  'resourceSlices',
];

const isSetAsideEntry = (entry: unknown): boolean =>
  isRecord(entry) && Object.hasOwn(setAsideKinds, String(entry['as']));

const maps: readonly (readonly [
  field: keyof NodesSnapshot,
  fits: Shape['fits'],
  entries: string,
])[] = [
  ['evictions', factShapes.evictions.fits, 'eviction answers by pod UID'],
  ['replicas', factShapes.replicas.fits, 'integers by workload UID'],
  ['answers', factShapes.answers.fits, 'answers by call id, each with isOk, detail and at'],
  ['unwritable', factShapes.unwritable.fits, 'causes by node name'],
  ['heartbeats', factShapes.heartbeats.fits, 'what observeLeases returns'],
  ['shootInfo', factShapes.shootInfo.fits, 'strings'],
  ['steering', factShapes.shootInfo.fits, 'strings'],
  [
    'setAside',
    (value) => isRecord(value) && Object.values(value).every(isSetAsideEntry),
    `entries by node name, each with "as": one of ${Object.keys(setAsideKinds).join(', ')}`,
  ],
];

const hasName = (object: unknown): boolean =>
  isRecord(object) && isRecord(object['metadata']) && isName(object['metadata']['name']);
const isName = (value: unknown): boolean => typeof value === 'string' && value !== '';

function* snapshotMistakes(snapshot: NodesSnapshot): Generator<string> {
  const { target, record, nodes, pods, budgets, otherNodes = [] } = snapshot;
  yield* nearMisses(snapshot, optionalFields, 'field');
  for (const option of ['gates', 'isUpdated', 'updateStrategy']) {
    if (option in snapshot) yield `"${option}" belongs in the options, the fourth argument`;
  }
  if (typeof target !== 'string' || !/^[!-~]{1,200}$/.test(target)) {
    yield '"target" must be 1 to 200 ASCII characters without spaces';
  }
  if (record !== undefined && typeof record !== 'string') {
    yield '"record" must be the string of the last plan';
  }
  for (const [field, list] of Object.entries({ nodes, pods, budgets, otherNodes })) {
    if (!Array.isArray(list) || !list.every(hasName)) {
      yield `"${field}" must be an array of objects with metadata.name. For a Kubernetes list, pass its items`;
    }
  }
  for (const [field, fits, entries] of maps) {
    const value: unknown = snapshot[field];
    // A Map has no keys of its own, so it would read as empty.
    if (value !== undefined && (!fits(value) || Symbol.iterator in Object(value))) {
      yield `"${field}" must be a plain object of ${entries}`;
    }
  }
}

function* optionMistakes({
  gates = [],
  isUpdated,
  updateStrategy,
  ...unknown
}: NodesOptions): Generator<string> {
  if (!Array.isArray(gates) || gates.some((gate) => typeof gate !== 'function')) {
    yield '"gates" must be an array of functions';
  }
  if (isUpdated !== undefined && typeof isUpdated !== 'function') {
    yield '"isUpdated" must be a function';
  }
  yield* strategyMistakes(updateStrategy);
  for (const key of Object.keys(unknown)) {
    yield `"${key}" is not an option; the options are gates, isUpdated and updateStrategy`;
  }
}

export function* strategyMistakes(updateStrategy: string | undefined): Generator<string> {
  if (![undefined, 'AutoInPlaceUpdate', 'ManualInPlaceUpdate'].includes(updateStrategy)) {
    yield '"updateStrategy" must be AutoInPlaceUpdate or ManualInPlaceUpdate';
  }
}
