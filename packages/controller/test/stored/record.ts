import { mkdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { marks } from '@gardener-inplace/api';
import { mergePatchOf } from '@gardener-inplace/kube-runtime/internal';
import type { TestCluster, WriteRecord } from '@gardener-inplace/test-cluster';
import { parse } from 'yaml';
import { createPool, startFleet } from './fleet.js';
import { hasFailed, isComplete, rollOut, type Scenario, scenarios, useClass } from './scenarios.js';
import type { Objects, StoredObject } from './stored-states.js';

const start = '2026-12-01T08:00:00Z';
/** What belongs to the test, not to the rollout. */
const leftOut = new Set(['Namespace', 'Event', 'Lease']);

const objectsOf = (cluster: TestCluster): Objects => {
  const { items } = parse(cluster.save()) as { readonly items: readonly StoredObject[] };
  return Object.fromEntries(
    items
      .filter(({ kind }) => !leftOut.has(kind))
      .map((object) => [
        [object.kind, object.metadata.namespace, object.metadata.name].filter(Boolean).join(' '),
        object,
      ]),
  );
};

/**
 * Two states are the same when a controller that starts there could not tell them apart but by
 * times, versions and names.
 */
function signatureOf(objects: Objects): string {
  const told = Object.values(objects).flatMap(
    ({ kind, metadata, spec, status }): readonly unknown[] => {
      const { labels, annotations, ownerReferences } = metadata;
      const all = { kind, labels, annotations, owner: ownerReferences?.[0]?.name };
      if (kind === 'Node') {
        return [
          {
            ...all,
            name: metadata.name,
            spec,
            conditions: status?.conditions?.map(({ type, reason }) => [type, reason]),
          },
        ];
      }
      if (kind === 'Machine') return [{ ...all, spec, phase: status?.currentStatus?.phase }];
      if (kind === 'Pod') {
        return [
          { kind, node: spec?.nodeName, isLeaving: metadata.deletionTimestamp !== undefined },
        ];
      }
      return kind === 'MachineSet' || kind === 'MachineDeployment' ? [{ ...all, spec }] : [];
    },
  );
  return JSON.stringify(told).replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'time');
}

/**
 * Plays a scenario; the answer holds the first state whole and of every other one what it changes.
 */
async function record(
  scenario: Scenario,
  keep: (yaml: string) => Promise<void>,
): Promise<readonly string[]> {
  let isToFail = scenario.failsOnce === true;
  const failure = (node: string): string | undefined =>
    node === 'node-0' && isToFail ? 'OS_UPDATE_FAILED: no space left' : undefined;
  const fleet = await startFleet({ ...scenario, now: start, failure });
  await createPool(fleet.client, scenario.deployments);
  await fleet.runUntil(() => isComplete(fleet) && fleet.nodes().length === fleet.machines().length);

  const lines: string[] = [];
  const signatures = new Set<string>();
  let last: Objects = {};
  const note = ({ resource }: WriteRecord): void => {
    if (leftOut.has(resource.kind)) return;
    isToFail &&= !fleet.nodes().some(hasFailed);
    const objects = objectsOf(fleet.cluster);
    const signature = signatureOf(objects);
    if (signatures.has(signature)) return;
    signatures.add(signature);
    lines.push(JSON.stringify({ now: fleet.now(), changes: mergePatchOf(last, objects) }));
    last = objects;
  };
  const end = fleet.cluster.onWrite(note);
  await useClass(fleet, 'metal-v2');
  if (scenario.changesItsMind === true) {
    await fleet.runUntil(() =>
      fleet.nodes().some(({ metadata }) => metadata?.annotations?.[marks.target] !== undefined),
    );
    await useClass(fleet, 'metal-v1');
    await useClass(fleet, 'metal-v2');
    await fleet.runUntil(() =>
      fleet.nodes().some(({ metadata }) => metadata?.annotations?.[marks.attempt] !== undefined),
    );
    await useClass(fleet, 'metal-v3');
  }
  if (scenario.name === 'automatic-shipped') {
    await fleet.runUntil(() =>
      fleet.nodes().some(({ metadata }) => metadata?.annotations?.[marks.attempt] !== undefined),
    );
    await keep(fleet.cluster.save());
  }
  await rollOut(fleet, scenario);
  end();
  await fleet.stop();
  return lines;
}

// Records the states that the tests beside it finish. It is run on the release that is to be
// recorded, from packages/controller in a checkout of it, built, that this folder was copied into:
//   tsup test/stored/record.ts --no-config --format esm \
//     --external yaml -d .tsbuild/record
//   node .tsbuild/record/record.js DIRECTORY
// The directory is named after the release, and gets the scenarios that name it.
const directory = process.argv[2];
if (directory === undefined) throw new Error('usage: record.js DIRECTORY');
await mkdir(directory, { recursive: true });
for (const scenario of scenarios.filter(({ folder }) => folder === basename(directory))) {
  const lines = await record(scenario, async (yaml) =>
    writeFile(join(directory, 'saved-cluster.golden.yaml'), yaml),
  );
  await writeFile(join(directory, `${scenario.name}.golden.jsonl`), `${lines.join('\n')}\n`);
  console.log(`${scenario.name}: ${lines.length} states`);
}
