// Checks the snapshot and the options that a caller passes to `planNodes`.
import { isRecord, nearMisses, requireKind, requireOptions } from '@gardener-inplace/api/internal';
import type { Shape } from '@gardener-inplace/node-state/internal';
import { factShapes } from '../../objects/shapes.js';
import { setAsideKinds } from '../../core/record/set-aside.js';
import type { NodesOptions, NodesSnapshot } from './types.js';

const optionalFields: readonly (keyof NodesSnapshot)[] = [
  'id',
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

/** A field of the snapshot that maps keys to values. */
interface MapField {
  readonly field: keyof NodesSnapshot;
  readonly fits: Shape['fits'];
  /** What the error message calls its entries. */
  readonly entries: string;
}

const knownKinds = Object.keys(setAsideKinds).join(', ');

const mapFields: readonly MapField[] = [
  { field: 'evictions', fits: factShapes.evictions.fits, entries: 'eviction answers by pod UID' },
  { field: 'replicas', fits: factShapes.replicas.fits, entries: 'integers by workload UID' },
  {
    field: 'answers',
    fits: factShapes.answers.fits,
    entries: 'answers by call id, each with isOk, detail and at',
  },
  { field: 'unwritable', fits: factShapes.unwritable.fits, entries: 'causes by node name' },
  { field: 'heartbeats', fits: factShapes.heartbeats.fits, entries: 'what observeLeases returns' },
  { field: 'shootInfo', fits: factShapes.shootInfo.fits, entries: 'strings' },
  { field: 'steering', fits: factShapes.shootInfo.fits, entries: 'strings' },
  {
    field: 'setAside',
    fits: (value) => isRecord(value) && Object.values(value).every(isSetAsideEntry),
    entries: `entries by node name, each with "as": one of ${knownKinds}`,
  },
];

/**
 * Throws a TypeError for the first mistake in the input. The planner would otherwise ignore what it
 * cannot read, and a plan that lacks a node, a gate or a fact allows too much.
 */
export function requireValidInput(snapshot: NodesSnapshot, options: NodesOptions): void {
  requireOptions('planNodes', snapshot, ['nodes', 'pods', 'budgets', 'target'], ['record']);

  const mistakes = [...snapshotMistakes(snapshot), ...optionMistakes(options)];
  const [mistake] = mistakes;
  if (mistake !== undefined) {
    const sentence = mistake.endsWith('?') ? mistake : `${mistake}.`;
    throw new TypeError(`planNodes: ${sentence}`);
  }

  // A promise has no keys, and would pass for a call without gates.
  requireKind(options, 'set of options');
}

function* snapshotMistakes(snapshot: NodesSnapshot): Generator<string> {
  yield* nearMisses(snapshot, optionalFields, 'field');
  for (const option of ['gates', 'isUpdated', 'updateStrategy']) {
    if (option in snapshot) yield `"${option}" belongs in the options, the fourth argument`;
  }

  const { id, target, record } = snapshot;
  if (id !== undefined && !isId(id)) {
    yield '"id" must be 1 to 320 letters, digits or characters of "_./-"';
  }
  if (!isTarget(target)) {
    yield '"target" must be 1 to 200 ASCII characters without spaces';
  }
  if (record !== undefined && typeof record !== 'string') {
    yield '"record" must be the string of the last plan';
  }

  yield* listMistakes(snapshot);
  yield* mapMistakes(snapshot);
}

/** Whether `planNodes` accepts the target: 1 to 200 ASCII characters without spaces. */
export function isTarget(value: unknown): value is string {
  return typeof value === 'string' && /^[!-~]{1,200}$/.test(value);
}

const isId = (value: unknown): boolean =>
  typeof value === 'string' && /^[\w./-]{1,320}$/.test(value);

function* listMistakes(snapshot: NodesSnapshot): Generator<string> {
  const { nodes, pods, budgets, otherNodes = [] } = snapshot;

  for (const [field, list] of Object.entries({ nodes, pods, budgets, otherNodes })) {
    if (Array.isArray(list) && list.every(hasName)) continue;

    const help = 'For a Kubernetes list, pass its items';
    yield `"${field}" must be an array of objects with metadata.name. ${help}`;
  }
}

function hasName(object: unknown): boolean {
  if (!isRecord(object) || !isRecord(object['metadata'])) return false;

  const { name } = object['metadata'];
  return typeof name === 'string' && name !== '';
}

function* mapMistakes(snapshot: NodesSnapshot): Generator<string> {
  for (const { field, fits, entries } of mapFields) {
    const value: unknown = snapshot[field];
    if (value === undefined) continue;

    // The entries of a Map are not its properties, so it would fit, and then be read as empty.
    const isIterable = Symbol.iterator in Object(value);
    if (!fits(value) || isIterable) yield `"${field}" must be a plain object of ${entries}`;
  }
}

/** Whether an entry of `setAside` is an object whose `as` is a known kind. */
export function isSetAsideEntry(entry: unknown): entry is Readonly<Record<string, unknown>> {
  return isRecord(entry) && Object.hasOwn(setAsideKinds, String(entry['as']));
}

function* optionMistakes({
  gates = [],
  isUpdated,
  updateStrategy,
  ...unknownOptions
}: NodesOptions): Generator<string> {
  if (!Array.isArray(gates) || gates.some((gate) => typeof gate !== 'function')) {
    yield '"gates" must be an array of functions';
  }
  if (isUpdated !== undefined && typeof isUpdated !== 'function') {
    yield '"isUpdated" must be a function';
  }
  yield* strategyMistakes(updateStrategy);

  for (const key of Object.keys(unknownOptions)) {
    yield `"${key}" is not an option; the options are gates, isUpdated and updateStrategy`;
  }
}

/** Yields a message if the value is not a known update strategy. */
export function* strategyMistakes(updateStrategy: string | undefined): Generator<string> {
  if (![undefined, 'AutoInPlaceUpdate', 'ManualInPlaceUpdate'].includes(updateStrategy)) {
    yield '"updateStrategy" must be AutoInPlaceUpdate or ManualInPlaceUpdate';
  }
}
