import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Condition, ObjectMeta } from '@gardener-inplace/api';
import type { Scenario } from './scenarios.js';

export interface StoredObject {
  readonly kind: string;
  readonly metadata: ObjectMeta & { readonly name: string };
  readonly spec?: { readonly nodeName?: string };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly currentStatus?: { readonly phase?: string };
  };
}

/** Everything that was stored at one moment, by kind, namespace and name. */
export type Objects = Readonly<Record<string, StoredObject>>;

export interface StoredState {
  /** RFC 3339. */
  readonly now: string;
  readonly objects: Objects;
}

/** The recorded states of a scenario: every line says what changed since the one before it. */
export function readStates({
  folder,
  name,
}: Pick<Scenario, 'folder' | 'name'>): readonly StoredState[] {
  let objects: unknown = {};
  const lines = readFileSync(join(import.meta.dirname, folder, `${name}.golden.jsonl`), 'utf8')
    .trim()
    .split('\n');
  return lines.map((line) => {
    const { now, changes } = JSON.parse(line) as {
      readonly now: string;
      readonly changes: unknown;
    };
    objects = applied(objects, changes);
    return { now, objects: objects as Objects };
  });
}

/** A JSON merge patch, RFC 7386. */
function applied(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const merged = new Map(isObject(target) ? Object.entries(target) : []);
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) merged.delete(key);
    else merged.set(key, applied(merged.get(key), value));
  }
  return Object.fromEntries(merged);
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** As the test cluster of then saved it. */
export const savedCluster = ({ objects }: StoredState): string => {
  const items = Object.values(objects);
  const newest = Math.max(...items.map(({ metadata }) => Number(metadata.resourceVersion)));
  return JSON.stringify({
    kind: 'List',
    apiVersion: 'v1',
    metadata: { resourceVersion: `${newest}` },
    items,
  });
};
