import { once } from 'node:events';
import { get } from 'node:https';
import { connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from '../../real-node/parts/run.js';

export const controlPlaneNodes = ['control-1', 'control-2', 'control-3'];
export const allNodes = [...controlPlaneNodes, 'worker-1', 'worker-2'];

/** These addresses exist only in the suite's own network namespaces, which lead nowhere else. */
export const addressOf = (node: string): string => `10.99.0.${allNodes.indexOf(node) + 1}`;
const gateway = '10.99.0.254';
const port = 6443;
/** The load balancer in front of the API servers. */
export const endpoint = `${gateway}:${port}`;
export const apiServerOf = (node: string): string => `https://${addressOf(node)}:${port}`;

const ip = (line: string): Promise<string> => run('ip', line.split(' '));

/** Gives this process's network namespace a bridge. `/run` is the host's until it is covered. */
export async function createBridge(): Promise<void> {
  await run('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
  await ip('link set lo up');
  // Without an address of its own, a bridge takes that of a port, and changes it when ports are
  // added.
  await ip('link add nodes address 02:00:00:00:00:fe type bridge');
  await ip(`address add ${gateway}/24 dev nodes`);
  await ip('link set nodes up');
}

/**
 * Makes a network namespace on the bridge, which outlives the node's reboots. Resolves to its path.
 */
export async function createNetwork(node: string): Promise<string> {
  await ip(`netns add ${node}`);
  await ip(`link add ${node} type veth peer name eth0 netns ${node}`);
  await ip(`link set ${node} master nodes up`);
  for (const line of [
    'link set lo up',
    'link set eth0 up',
    `address add ${addressOf(node)}/24 dev eth0`,
    `route add default via ${gateway}`,
  ]) {
    await ip(`-netns ${node} ${line}`);
  }
  return `/run/netns/${node}`;
}

/** Joins two connections until either ends. */
const splice = (one: Socket, other: Socket): void => {
  pipeline(one, other, one, () => [one, other].forEach((socket) => socket.destroy()));
};

/** `down`: nothing listens. `unready`: it listens, but is not ready or is slow. */
type ServerState = 'ready' | 'unready' | 'down';

const probe = (node: string): Promise<ServerState> =>
  new Promise((resolve) => {
    // The probe sends no credential, and begins before the cluster has a CA.
    const options = {
      host: addressOf(node),
      port,
      path: '/readyz',
      rejectUnauthorized: false,
      signal: AbortSignal.timeout(3_000),
    };
    get(options, (answer) => resolve(answer.resume().statusCode === 200 ? 'ready' : 'unready')).on(
      'error',
      (error) =>
        resolve((error as NodeJS.ErrnoException).code === 'ECONNREFUSED' ? 'down' : 'unready'),
    );
  });

/**
 * Sends each connection to the next ready API server, until this process ends. It closes those to a
 * server that is no longer ready: one without its etcd lets requests hang, and a kubelet that stays
 * with it is taken for dead.
 */
export async function startLoadBalancer(): Promise<void> {
  const states = new Map<string, ServerState>();
  const clients = new Map<Socket, string>();
  const follow = async (node: string): Promise<never> => {
    for (; ; await sleep(500)) {
      const state = await probe(node);
      states.set(node, state);
      if (state === 'ready' || ![...states.values()].includes('ready')) continue;
      for (const [client, server] of clients) if (server === node) client.destroy();
    }
  };
  for (const node of controlPlaneNodes) void follow(node);
  let turn = 0;
  const forward = (client: Socket): void => {
    const inState = (state: ServerState) =>
      controlPlaneNodes.filter((node) => states.get(node) === state);
    const choice = inState('ready').length > 0 ? inState('ready') : inState('unready');
    turn += 1;
    const node = choice[turn % choice.length];
    if (node === undefined) {
      client.destroy();
      return;
    }
    clients.set(client, node);
    client.once('close', () => clients.delete(client));
    splice(client, connect(port, addressOf(node)));
  };
  await once(createServer(forward).listen(port, gateway), 'listening');
}
