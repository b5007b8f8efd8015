// An InPlacePool under real programs of any release. The API server is in memory, and each host is
// a directory.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { writeFiles } from './sandbox.mjs';

export const hostNames = ['node-1', 'node-2', 'node-3'];

const journal = 'var/lib/gardener-inplace-node-agent/journal.json';
const limitMilliseconds = 600_000;

/** The file `held` keeps `apply` running, and `broken` makes it fail. */
const hostScripts = {
  'bin/ask': 'test "$(cat running)" = "$TARGET"',
  'bin/prepare': 'echo prepare >> history',
  'bin/apply':
    'echo apply >> history; while test -e held; do sleep 0.1; done; test ! -e broken && printf %s "$TARGET" > installed',
  'bin/systemctl': 'test "$1" = reboot && touch rebooting',
};

const script = (line) => `#!/bin/sh\ncd "$INPLACE_ROOT" || exit 2\n${line}\n`;

/**
 * The flag that sets the clock of a Node process ahead. The clocks of the controller and the agent
 * read `Date.now`.
 */
const clockAhead = (milliseconds) =>
  `--import=data:text/javascript,const { now } = Date; Date.now = () => now() + ${milliseconds};`;

export const podOn = (nodeName) => ({
  metadata: {
    namespace: 'default',
    name: `web-${nodeName}`,
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true },
    ],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

/**
 * Three hosts on `v1` with a pod each, and the pool `metal`, which wants `v2`. No program runs
 * until `run` is called.
 *
 * @param {string} folder a new directory
 * @param {string} libraries the directory with the built `api` and `test-cluster`
 * @param {object} spec further fields of the pool
 */
export const startPoolCluster = async (folder, libraries, spec) => {
  const load = (name) => import(pathToFileURL(join(libraries, name, 'dist/index.js')).href);
  const [{ resources }, { startTestCluster }] = await Promise.all([
    load('api'),
    load('test-cluster'),
  ]);
  let skippedMilliseconds = 0;
  const now = () => new Date(Date.now() + skippedMilliseconds);
  const cluster = await startTestCluster({ now });
  const { store } = cluster;
  const read = (name, file) =>
    existsSync(join(folder, name, file))
      ? readFileSync(join(folder, name, file), 'utf8')
      : undefined;
  const write = (name, files) => writeFiles(join(folder, name), files);
  const nodes = () => store.list(resources.nodes);
  const host = (name) => ({
    journal: read(name, journal),
    history: (read(name, 'history') ?? '').split('\n').filter(Boolean),
    installed: read(name, 'installed'),
    running: read(name, 'running'),
    bootID: read(name, 'run/boot-id'),
  });
  const postStatus = (name) => {
    const { bootID, running } = host(name);
    const nodeInfo = { bootID, osImage: running, kubeletVersion: 'v1.33.4' };
    const node = nodes().find(({ metadata }) => metadata.name === name) ?? {
      metadata: { name, labels: { pool: 'metal' } },
    };
    store.put(resources.nodes, {
      ...node,
      status: { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo },
    });
  };

  const kubeconfig = join(writeFiles(folder, { kubeconfig: cluster.kubeconfig() }), 'kubeconfig');
  write('controller', {
    config: {
      inPlacePools: true,
      namespace: 'default',
      kubeconfig,
      probePort: 0,
      leaderElection: false,
    },
  });
  for (const name of hostNames) {
    const root = join(folder, name);
    const systemctl = ['sh', join(root, 'bin/systemctl')];
    write(name, {
      ...Object.fromEntries(
        Object.entries(hostScripts).map(([file, line]) => [file, script(line)]),
      ),
      installed: 'v1',
      running: 'v1',
      'run/boot-id': 'boot-1',
      config: {
        inPlacePools: true,
        nodeName: name,
        root,
        server: cluster.url,
        systemctl,
        timeouts: { poll: '200ms' },
      },
    });
    postStatus(name);
    store.put(resources.pods, podOn(name));
  }
  const command = (name) => ['sh', '-c', `. "$INPLACE_ROOT/bin/${name}"`];
  const commands = {
    upToDate: command('ask'),
    prepare: command('prepare'),
    apply: command('apply'),
    reboot: 'Always',
  };
  store.put(resources.inPlacePools, {
    metadata: { name: 'metal', generation: 1 },
    spec: { nodeSelector: { matchLabels: { pool: 'metal' } }, target: 'v2', ...commands, ...spec },
  });

  const processes = new Map();
  let log = '';
  const kill = async (name) => {
    const { child, ended } = processes.get(name) ?? {};
    processes.delete(name);
    child?.kill('SIGKILL');
    await ended;
  };
  const start = async (name, file) => {
    await kill(name);
    const flags = skippedMilliseconds === 0 ? [] : [clockAhead(skippedMilliseconds)];
    const args = [...flags, file, '--config', join(folder, name, 'config')];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        log = `${log}${name}: ${text}`.slice(-5000);
      });
    }
    processes.set(name, { file, child, ended: once(child, 'exit') });
  };
  const reboot = async (name) => {
    const { file } = processes.get(name);
    await kill(name);
    rmSync(join(folder, name, 'rebooting'));
    const { installed, history } = host(name);
    write(name, {
      running: installed,
      'run/boot-id': `boot-${history.length}`,
      history: `${[...history, 'boot'].join('\n')}\n`,
    });
    postStatus(name);
    await start(name, file);
  };
  const pool = () => store.list(resources.inPlacePools)[0];
  const pods = () => store.list(resources.pods);

  return {
    cluster,
    kubeconfig,
    resources,
    now,
    nodes,
    pods,
    pool,
    host,
    write,
    remove: (name, file) => rmSync(join(folder, name, file), { force: true }),
    isComplete: () =>
      pool().status?.conditions.some(
        ({ type, status }) => type === 'Complete' && status === 'True',
      ) === true,
    /**
     * Kills the programs that run, and starts those of these directories of packages. A running
     * command goes on.
     */
    run: async ({ controller, agents }) => {
      await start('controller', join(controller, 'controller/dist/bin.js'));
      for (const name of hostNames) await start(name, join(agents, 'node-agent/dist/bin.js'));
    },
    /** Lets time pass at once. For the programs, it is as if they had been down for so long. */
    skip: async (milliseconds) => {
      const running = [...processes];
      await Promise.all(running.map(([name]) => kill(name)));
      skippedMilliseconds += milliseconds;
      for (const [name, { file }] of running) await start(name, file);
    },
    /** Ends evicted pods and reboots hosts until the condition holds. */
    until: async (condition) => {
      for (const end = performance.now() + limitMilliseconds; !condition(); await sleep(10)) {
        const [dead] = [...processes].find(([, { child }]) => child.exitCode !== null) ?? [];
        if (dead !== undefined || performance.now() > end) {
          throw new Error(
            `${dead ? `${dead} has exited` : 'The pool is stuck'}: ${JSON.stringify(pool().status)}\n${log}`,
          );
        }
        for (const { metadata } of pods()) {
          if (metadata.deletionTimestamp) store.remove(resources.pods, metadata);
        }
        for (const name of hostNames) if (read(name, 'rebooting') !== undefined) await reboot(name);
      }
    },
    stop: async () => {
      await Promise.all([...processes.keys()].map(kill));
      for (const name of hostNames) rmSync(join(folder, name, 'held'), { force: true });
      await cluster.stop();
    },
  };
};
