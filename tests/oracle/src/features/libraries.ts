import { readFileSync } from 'node:fs';
import { type Release, releaseOf } from '@gardener-inplace/declared-features';
import type { GoSource } from '../harness/go-program.js';

/** A release of the library that upstream's components share. */
export interface Library {
  readonly release: Release;
  /** Version of the component that asks. */
  readonly target: string;
  readonly source: GoSource;
}

const { kubernetes } = JSON.parse(
  readFileSync(new URL('../../../../tools/upkeep/support.json', import.meta.url), 'utf8'),
) as {
  readonly kubernetes: readonly string[];
};

/** Oldest first. go.mod pins the newest; 1.35 had another Go interface. */
export const libraries: readonly Library[] = kubernetes.map((target) => {
  const minor = target.replace(/^(\d+\.\d+).*/, '$1');
  const source = {
    folder: 'features',
    name: `features-${minor}`,
    ...(target !== kubernetes.at(-1) && { moduleFile: `kubernetes-${minor}.mod` }),
    ...(minor === '1.35' && { tags: 'kubernetes_1_35' }),
  };
  return { release: releaseOf(target), target, source };
});

export const newest: Library = libraries.at(-1)!;
