import { type InPlacePool, resources } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { sameContent } from '@gardener-inplace/api/internal';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { failedNode, plainNode, plainPool, startPlainCluster } from './plain-cluster.js';

const workers = plainPool('workers');
const name = { name: 'workers' };

let landscape: Landscape;
afterEach(() => landscape.stop());

const run = (line: string) => landscape.inplace(...line.split(' '));

/** What users can set in a pool, by the path of each field. */
const fieldsOf = ({ metadata, spec }: InPlacePool): ReadonlyMap<string, unknown> =>
  new Map([
    ...Object.entries(metadata?.annotations ?? {}).map(
      ([key, value]) => [`metadata annotations ${key}`, value] as const,
    ),
    ...Object.entries(spec).map(([key, value]) => [`spec ${key}`, value] as const),
  ]);

const removalOf = (path: string): unknown =>
  path.split(' ').reduceRight((value: unknown, key) => ({ [key]: value }), null);

/**
 * kustomize-controller's list. `matchFieldManager` in fluxcd/pkg, ssa/patch.go, compares only the
 * start of a name.
 */
const takenOver = ['kubectl', 'before-first-apply', 'kustomize-controller'];

/**
 * Starts a cluster whose pool comes from Git, and returns Flux's next run. That takes over the
 * fields of some managers, and then applies the manifest by force, which removes those of them that
 * the manifest lacks.
 */
async function underFlux(inGit: InPlacePool): Promise<() => void> {
  landscape = await startPlainCluster([
    inGit,
    plainNode('w1', workers, 'outdated'),
    failedNode('w2', workers),
  ]);
  const { cluster } = landscape;
  const stored = () => cluster.store.get(resources.inPlacePools, name) as unknown as InPlacePool;
  // The test cluster keeps no managedFields. A write owns what it changes, and by default goes by
  // the start of its user agent.
  const managers = new Map<string, string>();
  cluster.onWrite(({ resource, before, after, userAgent, fieldManager = userAgent }) => {
    if (resource.kind !== 'InPlacePool') return;
    const earlier = fieldsOf(before as InPlacePool);
    for (const [path, value] of fieldsOf(after as InPlacePool)) {
      if (!sameContent(value, earlier.get(path))) managers.set(path, fieldManager);
    }
  });
  return () => {
    const lost = [...managers].filter(([, manager]) =>
      takenOver.some((start) => manager.startsWith(start)),
    );
    const patches = [...lost.map(([path]) => removalOf(path)), { spec: inGit.spec }];
    cluster.store.put(resources.inPlacePools, patches.reduce(mergePatch, stored()) as InPlacePool);
  };
}

describe("Flux's next run", () => {
  it.each([
    ['pause workers', 'w1', 'PAUSED: '],
    ['set-aside w2 --because repair', 'w2', 'SET_ASIDE: '],
  ])('keeps the result of %s', async (line, node, code) => {
    const reconcile = await underFlux(workers);
    await run(line);
    reconcile();
    expect((await run(`explain ${node}`)).stdout).toContain(code);
  });

  it('ends a pause if Git sets the field', async () => {
    const reconcile = await underFlux(plainPool('workers', { paused: false }));
    expect((await run('pause workers')).stdout).toBe('inplacepool/workers paused\n');
    reconcile();
    expect((await run('explain w1')).stdout).not.toContain('PAUSED: ');
  });
});
