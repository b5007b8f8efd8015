import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createUndo, type Program, programOf, type Undo } from '@gardener-inplace-tests/cluster';
import { marks, type Node, resources, type ShootWorker } from '@gardener-inplace/api';
import type { Check } from '../../checks/check.js';
import { happens, unless } from '../../checks/eventually.js';
import {
  installStorage,
  podsOn,
  startStorageOperator,
  storageOn,
} from '../../checks/storage-operator.js';
import { manual } from '../landscape/example.js';
import { image } from '../scenes/changes.js';
import { restCheck } from '../scenes/rest.js';
import { changeCheck, onceCheck } from '../scenes/rollout.js';
import type { Stage } from '../scenes/stage.js';
import { installConductor } from './conductors.js';
import { drainMarksOn, followHandOvers } from './hand-overs.js';
import { isWaiting, nameOf, startObserver } from './observer.js';

const size = 2;
const limitSeconds = 240;

export const twoManualNodes = (pools: readonly ShootWorker[]): readonly ShootWorker[] =>
  pools
    .filter(({ name }) => name === manual)
    .map((pool) => ({ ...pool, minimum: size, maximum: size, zones: ['rack-a'] }));

/**
 * A conductor with the default policy passes budgets that open only after the cordon. Its first
 * drain is interrupted, then killed.
 */
export async function* conductDrains(stage: Stage): AsyncIterable<Check> {
  const undo = createUndo();
  try {
    for await (const check of acts(stage, undo)) {
      yield check;
      if (check.problems.length > 0) break;
    }
  } finally {
    await undo.run();
  }
}

async function* acts(stage: Stage, undo: Undo): AsyncIterable<Check> {
  const { clusters, programs, directory } = stage.landscape;
  const { client } = clusters.target;
  yield await restCheck('every node is in service', clusters, [manual], limitSeconds);
  const ending = new AbortController();
  await undo.add(() => ending.abort());
  const observer = await startObserver(client, ending.signal);
  const names = observer.nodes().map(nameOf);
  yield await installStorage(client, names);
  const handOverCheck = await followHandOvers(clusters, ending.signal);
  const words = await installConductor(stage.landscape, []);
  const log = join(directory, 'conductor.log');
  const start = (): Program => programs.start(programOf('cli'), words, log);
  const nodes = async (): Promise<readonly Node[]> =>
    (await client.list<Node>(resources.nodes)).items;
  const waitsForStorage = async (): Promise<boolean> => {
    const name = nameOf(
      (await nodes()).find((node) => isWaiting(node) && node.spec?.unschedulable === true),
    );
    return name !== '' && (await podsOn(client, name)).join() === storageOn(name);
  };
  yield await changeCheck(stage, image('1592.4.0'));

  // The storage operator is not running yet, so both signals hit the middle of a drain.
  const first = start();
  yield await happens(
    'the conductor cordons a node, and evicts all but its storage pod',
    waitsForStorage,
    limitSeconds,
  );
  process.kill(first.pid!, 'SIGINT');
  await first.ended;
  yield {
    title: 'after SIGINT the node is given back',
    problems: [
      ...(await nodes()).flatMap(drainMarksOn),
      ...observer.selections.map(({ node }) => `${node} was selected`),
    ],
  };

  stage.history.mark();
  const second = start();
  yield await happens('the next run drains again', waitsForStorage, limitSeconds);
  second.kill('SIGKILL');
  await second.ended;
  const left = nameOf(
    (await nodes()).find(
      ({ metadata }) => metadata?.annotations?.[marks.cordonOwner] !== undefined,
    ),
  );
  yield {
    title: 'after kill -9 the node stays cordoned',
    problems: unless(await waitsForStorage(), 'it does not'),
  };

  await startStorageOperator(client, names, undo);
  start();
  yield await happens(
    'its budget opens, and the next run selects it',
    () => observer.selections[0]?.node === left,
    limitSeconds,
  );
  yield await restCheck(
    'machine-controller-manager updates every node',
    clusters,
    [manual],
    limitSeconds,
  );
  yield await handOverCheck();
  yield await onceCheck(stage);
  yield {
    title: 'one node was away at a time',
    problems: unless(
      observer.mostUnavailable().length === 1,
      observer.mostUnavailable().join(', '),
    ),
  };
  const errors = (await readFile(log, 'utf8'))
    .split('\n')
    .filter((line) => /^error|may not/.test(line));
  yield { title: 'the rights in the manifests were enough', problems: errors };
}
