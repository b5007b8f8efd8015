// Controller and agents are never upgraded at the same moment. An InPlacePool must finish under
// every mix of two releases.
import assert from 'node:assert/strict';
import { hostNames, startPoolCluster } from './pool-cluster.mjs';

const previous = { controller: 'previous', agents: 'previous' };
const current = { controller: 'current', agents: 'current' };

/**
 * The programs of `later` take over when one node is done, the second runs `apply`, and the third
 * waits.
 */
export const mixes = [
  {
    title: 'its agents under the new controller',
    first: { controller: 'current', agents: 'previous' },
  },
  {
    title: 'the new agents under its controller',
    first: { controller: 'previous', agents: 'current' },
  },
  { title: 'a rollback in mid-rollout', first: current, later: previous },
  { title: 'an upgrade in mid-rollout', first: previous, later: current },
];

const policy = { canary: 1, soak: '2s', updateTimeout: '45m' };

const isCordoned = ({ spec }) => spec?.unschedulable === true;

/**
 * @param {(typeof mixes)[number]} mix
 * @param {{ previous: string, current: string }} releases directories of built packages
 * @param {string} folder a new directory
 */
export const rollOutMixed = async ({ first, later }, releases, folder) => {
  const world = await startPoolCluster(folder, releases.current, { policy });
  const run = ({ controller, agents }) =>
    world.run({ controller: releases[controller], agents: releases[agents] });
  let mostCordoned = 0;
  world.cluster.onWrite(() => {
    mostCordoned = Math.max(mostCordoned, world.nodes().filter(isCordoned).length);
  });
  try {
    for (const name of hostNames) world.write(name, { held: '' });
    await run(first);
    const waiting = new Set(hostNames);
    while (waiting.size > 0) {
      const applying = () =>
        [...waiting].find((name) => world.host(name).history.includes('apply'));
      await world.until(() => applying() !== undefined);
      const name = applying();
      assert.ok(
        isCordoned(world.nodes().find(({ metadata }) => metadata.name === name)),
        `${name} is not cordoned during apply`,
      );
      assert.ok(
        !world.pods().some(({ spec }) => spec.nodeName === name),
        `${name} has a pod during apply`,
      );
      assert.equal(
        JSON.parse(world.host(name).journal).pool.run.work.timeout,
        45 * 60_000,
        `${name} has lost the pool's updateTimeout`,
      );
      if (later !== undefined && waiting.size === 2) await run(later);
      world.remove(name, 'held');
      waiting.delete(name);
    }
    await world.until(() => world.isComplete());
    assert.equal(mostCordoned, 1, 'the pool allows one node at a time');
    for (const node of world.nodes()) {
      const { name, labels } = node.metadata;
      const { running, history: all } = world.host(name);
      // An agent that is killed while it stages may repeat `prepare`.
      const history = all.slice(all.lastIndexOf('prepare'));
      assert.equal(all.indexOf('apply'), all.lastIndexOf('apply'), `${name} has run apply twice`);
      assert.deepEqual(
        {
          name,
          running,
          history,
          labels,
          isCordoned: isCordoned(node),
          taints: node.spec?.taints ?? [],
        },
        {
          name,
          running: 'v2',
          history: ['prepare', 'apply', 'boot'],
          labels: { pool: 'metal' },
          isCordoned: false,
          taints: [],
        },
      );
    }
  } finally {
    await world.stop();
  }
};
