import { setTimeout as sleep } from 'node:timers/promises';
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { Check } from '../check.js';
import { eventually, unless } from '../simulation/eventually.js';
import type { Landscape } from './landscape.js';
import { agentUnit } from './pool/disk.js';
import { type PoolState, replicas } from './pool/pool.js';
import { limitSeconds, nodesCheck, problemsOf } from './rollout.js';

/** The update command is still alive when systemd ends everything for the reboot that it asked for. */
export const endedCommandCheck = async (landscape: Landscape, state: PoolState): Promise<Check> => {
  await landscape.update(state);
  return nodesCheck(landscape, 'failures: an update command that is ended by its own reboot has succeeded', state);
};

interface SigningRequest extends KubeObject {
  readonly spec?: { readonly username?: string };
  readonly status?: { readonly certificate?: string };
}

/** New certificates for kubelet and agent. The agent ends to take its own, and systemd starts it again. */
export async function* rotationChecks(landscape: Landscape, state: PoolState): AsyncIterable<Check> {
  const { client, machines } = landscape;
  const issued = async (): Promise<readonly SigningRequest[]> =>
    (await client.list<SigningRequest>(resources.certificateSigningRequests)).items.filter(
      ({ status }) => status?.certificate !== undefined,
    );
  const before = new Set((await issued()).map(({ metadata }) => metadata?.uid));
  await landscape.update(state);
  yield await nodesCheck(landscape, 'failures: after a rotation of certificate authorities both nodes are at rest again', state);
  const users = (await issued()).filter(({ metadata }) => !before.has(metadata?.uid)).map(({ spec }) => spec?.username ?? '');
  const restarts = await Promise.all(
    [...machines].map(async ([name, machine]) => {
      const count = (await machine.run('systemctl', 'show', '--property=NRestarts', '--value', agentUnit)).trim();
      return { name, count: Number(count) };
    }),
  );
  yield {
    title: 'failures: kubelets and agents have new certificates, and the agents were started again',
    figures: `${users.length} certificates`,
    problems: [
      ...[...machines.keys()].flatMap((name) =>
        [`system:node:${name}`, `gardener.cloud:node-agent:machine:${name}`].flatMap((user) =>
          unless(users.includes(user), `no certificate for ${user}`),
        ),
      ),
      ...restarts.flatMap(({ name, count }) => unless(count > 0, `the agent of ${name} was not started again`)),
    ],
  };
}

/** A kubelet that dies soon after each start, though it answers in between. */
const broken = {
  kubeReserved: { memory: '200Mi', cpu: '100m' },
  systemReserved: { memory: '100Mi' },
  enforceNodeAllocatable: ['pods', 'system-reserved'],
  systemReservedCgroup: '/not-there',
};
/** Longer than the controller needs to select the next node. */
const haltMilliseconds = 10_000;

/** The first node fails, and the pool stops there. */
export async function* crashLoopChecks({ client, ...landscape }: Landscape, state: PoolState): AsyncIterable<Check> {
  const nodes = async (): Promise<readonly Node[]> => (await client.list<Node>(resources.nodes)).items;
  const isFailed = ({ metadata }: Node): boolean => metadata?.labels?.[marks.updateResult] === 'failed';
  await landscape.update({ ...state, kubeletSettings: broken });
  yield await eventually(
    'failures: a node whose kubelet starts again and again has failed',
    async () => {
      const all = await nodes();
      const reasons = all.filter(isFailed).map(({ metadata }) => metadata?.annotations?.[marks.updateFailedReason] ?? 'no reason');
      return {
        figures: reasons.join(', '),
        problems: [
          ...unless(reasons.length === 1, `${reasons.length} nodes failed`),
          ...reasons.flatMap((reason) => unless(reason.includes('KUBELET_UNHEALTHY'), reason)),
        ],
      };
    },
    limitSeconds,
  );
  await sleep(haltMilliseconds);
  const others = (await nodes()).filter((node) => !isFailed(node));
  yield {
    title: 'failures: the pool halts, and the other node stays as it was',
    problems: [
      ...unless(others.length === replicas - 1, `${others.length} nodes did not fail`),
      // It waits for its turn.
      ...others.flatMap((node) => problemsOf(node, state)).filter((problem) => !problem.includes(marks.candidate)),
    ],
  };
}
