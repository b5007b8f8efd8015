import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { technicalID } from '@gardener-inplace-tests/cluster';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { type MachineSet, marks, resources } from '@gardener-inplace/api';
import type { Clusters } from '../landscape/clusters.js';
import { automatic } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import type { Change } from './changes.js';
import { isCordoned, isOrdered, isReported } from './history.js';
import { restCheck } from './rest.js';
import { changeCheck } from './rollout.js';
import type { Stage } from './stage.js';

const limitSeconds = 240;

/**
 * A node is ordered to update for `first`, and its agent finds `second` in the Secret. Gardener's
 * agent would never answer another order for what it has applied.
 */
export async function* supersedeOrder(
  stage: Stage,
  first: Change,
  second: Change,
): AsyncIterable<Check> {
  const { landscape, history } = stage;
  const { clusters, directory } = landscape;
  yield await restCheck(
    'every agent has applied its first config',
    clusters,
    [automatic],
    limitSeconds,
  );
  const pidFiles = (await look(clusters))
    .nodes(automatic)
    .map(({ metadata }) => join(directory, 'machines', metadata?.name ?? '', 'run/agent.pid'));
  const agents = await Promise.all(pidFiles.map(pidIn));
  const someNode = (title: string, becomes: typeof isOrdered): Promise<Check> =>
    eventually(
      title,
      async () => ({ problems: unless(history.countOf(becomes).size > 0, 'no node got that far') }),
      limitSeconds,
    );
  history.mark();
  for (const pid of agents) process.kill(pid, 'SIGSTOP');
  yield await changeCheck(stage, first);
  yield await someNode('a node is ordered to update while its agent hangs', isOrdered);
  yield await changeCheck(stage, second);
  // Their machines start new ones, which have never seen the first change.
  for (const pid of agents) process.kill(pid, 'SIGKILL');
  yield await someNode('its agent starts again and reports success', isReported);
  await backdateTemplates(clusters);
  yield await restCheck(
    `the pool is brought to ${second.title}, every node clean`,
    clusters,
    [automatic],
    limitSeconds,
  );
  // Orders are not counted: Gardener's agent reports success before its checksum, and in between
  // the empty node may get another one.
  yield {
    title: 'every node was cordoned once',
    problems: [...history.countOf(isCordoned)].flatMap(([node, times]) =>
      unless(times === 1, `${node} was cordoned ${times} times`),
    ),
  };
}

async function pidIn(file: string): Promise<number> {
  const pid = Number(await readFile(file, 'utf8'));
  if (!(pid > 1)) throw new Error(`${file} names no process`);
  return pid;
}

/**
 * Skips the ten minutes after which the controller trusts that a pool's Secret belongs to its
 * newest template.
 */
async function backdateTemplates({ control: { client } }: Clusters): Promise<void> {
  for (const { metadata } of (await client.list<MachineSet>(resources.machineSets)).items) {
    const [revision, since, ...rest] = metadata?.annotations?.[marks.wantedSince]?.split(' ') ?? [];
    if (since === undefined) continue;
    const note = [revision, new Date(Date.parse(since) - 10 * 60_000).toISOString(), ...rest].join(
      ' ',
    );
    const body = { metadata: { annotations: { [marks.wantedSince]: note } } };
    await client.patch(
      resources.machineSets,
      { namespace: technicalID, name: metadata?.name ?? '' },
      { type: 'merge', body },
    );
  }
}
