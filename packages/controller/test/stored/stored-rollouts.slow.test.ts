import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from '@jest/globals';
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
} from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { parse } from 'yaml';
import { type Fleet, startFleet, systemOf } from './fleet.js';
import { rehearseFrom } from './rehearsed.js';
import { sampleOf } from './sample.js';
import {
  classesOf,
  isClean,
  rollOut,
  type Scenario,
  scenarios,
  soakMinutes,
  wantedClasses,
} from './scenarios.js';
import { readStates, savedCluster, type StoredState } from './stored-states.js';

interface Pool {
  readonly deployments: readonly MachineDeployment[];
  readonly machineSets: readonly MachineSet[];
  readonly machines: readonly Machine[];
  readonly nodes: readonly Node[];
}

/** How a rollout ended, told so that a difference names itself. */
const ending = ({ machines, machineSets, nodes }: Pool) => ({
  classes: classesOf(machines),
  sets: machineSets.map(({ spec }) => spec.replicas),
  owners: new Set(
    machines.map(({ metadata }) => metadata?.ownerReferences?.map(({ uid }) => uid).join()),
  ).size,
  systems: nodes.map(({ status }) => status?.nodeInfo?.osImage).toSorted(),
  marked: nodes.filter((node) => !isClean(node)).map(({ metadata }) => metadata),
});

/**
 * Every machine has its class and runs its system, one set a deployment is left, and no node bears
 * a mark or a cordon.
 */
function goodEnding({ deployments }: Pool): ReturnType<typeof ending> {
  const classes = wantedClasses(deployments);
  return {
    classes,
    sets: deployments.map(({ spec }) => spec.replicas),
    owners: deployments.length,
    systems: classes.map((name) => systemOf(name).osImage).toSorted(),
    marked: [],
  };
}

const uidsOf = ({ objects }: StoredState, kind: string): readonly string[] =>
  Object.values(objects).flatMap((object) =>
    object.kind === kind ? [object.metadata.uid ?? ''] : [],
  );

const folders = [...new Set(scenarios.map(({ folder }) => folder))];
const turnOf = ({ folder }: Scenario): number => folders.indexOf(folder);

const keepsMachines = ({ name }: Scenario): boolean => !name.startsWith('surge');

describe('a stored rollout that was left half way', () => {
  it.each(scenarios)(
    '$folder, $name: finishes successfully from the states that were stored',
    (scenario) => {
      const states = readStates(scenario);
      expect(states.length).toBeGreaterThan(30);
      for (const [index, state] of sampleOf([...states.entries()], turnOf(scenario))) {
        const { snapshot, updatedTwice } = rehearseFrom(state, scenario);
        expect({ index, ...ending(snapshot) }).toEqual({ index, ...goodEnding(snapshot) });
        expect({ index, updatedTwice }).toEqual({ index, updatedTwice: [] });
        if (keepsMachines(scenario)) {
          expect(snapshot.machines.map(({ metadata }) => metadata?.uid).toSorted()).toEqual(
            uidsOf(state, 'Machine').toSorted(),
          );
        }
      }
    },
  );
});

/**
 * The first state in which a node is in each phase: one start of the whole controller for every
 * state would take minutes.
 */
function landmarks(folder: string) {
  const visited = new Set<string>();
  const inFolder = scenarios.filter((scenario) => scenario.folder === folder);
  return inFolder.flatMap((scenario) =>
    readStates(scenario).flatMap((state) => {
      const nodes = Object.values(state.objects).filter(
        ({ kind }) => kind === 'Node',
      ) as unknown as readonly Node[];
      return nodes.flatMap((node) => {
        const { phase } = decodeNode(node);
        const landmark = `${scenario.policy.vocabulary} ${phase}`;
        if (visited.has(landmark)) return [];
        visited.add(landmark);
        return [{ name: `${scenario.folder}, ${scenario.name}`, phase, scenario, state }];
      });
    }),
  );
}

describe('the controller on a saved cluster', () => {
  let fleet: Fleet;
  afterEach(() => fleet.stop());
  const withSavedCluster = scenarios.filter(({ name }) => name === 'automatic-shipped');

  it.each(withSavedCluster)('$folder: opens the file whole, and goes on', async (scenario) => {
    const saved = readFileSync(
      join(import.meta.dirname, scenario.folder, 'saved-cluster.golden.yaml'),
      'utf8',
    );
    const cluster = await startTestCluster();
    cluster.load(saved);
    const reopened = parse(cluster.save()) as object;
    await cluster.stop();
    fleet = await startFleet({ ...scenario, now: '2026-12-01T08:10:01Z', saved });
    expect(reopened).toEqual(parse(saved));
    await rollOut(fleet, scenario);
    const pool = {
      deployments: fleet.deployments(),
      machineSets: fleet.sets(),
      machines: fleet.machines(),
      nodes: fleet.nodes(),
    };
    expect(ending(pool)).toEqual(goodEnding(pool));
  });

  const canaries = scenarios.filter(({ policy }) => policy.canary !== undefined);

  it.each(canaries)(
    '$folder: lets the canary soak to its end, and takes no second one',
    async (withCanary) => {
      const states = readStates(withCanary);
      const isBack = ({ objects }: StoredState): boolean =>
        objects['Node node-0']?.metadata.annotations?.[marks.lastUpdate] !== undefined;
      const back = states.find(isBack)!;
      const soaking = states.findLast(
        ({ now }) => Date.parse(now) < Date.parse(back.now) + 60_000,
      )!;
      const minutesSoaked = (): number => (Date.parse(fleet.now()) - Date.parse(back.now)) / 60_000;
      const selected = (): number =>
        fleet.nodes().filter(({ metadata }) => metadata?.annotations?.[marks.target] !== undefined)
          .length;
      const halfWay = new Date(Date.parse(back.now) + soakMinutes * 30_000).toISOString();
      fleet = await startFleet({ ...withCanary, now: halfWay, saved: savedCluster(soaking) });
      await fleet.runUntil(() => selected() > 0);
      expect(Math.floor(minutesSoaked())).toBe(soakMinutes);
      await rollOut(fleet, withCanary);
      expect([...fleet.reboots.keys()].toSorted()).toEqual(['node-1', 'node-2', 'node-3']);
      expect(minutesSoaked()).toBeLessThan(2 * soakMinutes);
    },
  );

  it.each(folders.flatMap((folder, turn) => sampleOf(landmarks(folder), turn)))(
    '$name: goes on from $phase',
    async ({ scenario, state }) => {
      fleet = await startFleet({ ...scenario, now: state.now, saved: savedCluster(state) });
      await rollOut(fleet, scenario);
      const pool = {
        deployments: fleet.deployments(),
        machineSets: fleet.sets(),
        machines: fleet.machines(),
        nodes: fleet.nodes(),
      };
      expect(ending(pool)).toEqual(goodEnding(pool));
      expect([...fleet.reboots.values()].filter((times) => times > 1)).toEqual([]);
      expect(fleet.inVain).toEqual([]);
      if (keepsMachines(scenario)) {
        expect(pool.machines.map(({ metadata }) => metadata?.uid).toSorted()).toEqual(
          uidsOf(state, 'Machine').toSorted(),
        );
      }
    },
  );
});
