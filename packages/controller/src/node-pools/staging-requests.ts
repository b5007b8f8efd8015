import { marks, type Node, resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { type ConductorPlan, type ConductorSnapshot, type ConductorWrite, resolvePolicy, stagingOf } from '@gardener-inplace/state-machine';
import { find } from '../loop/live-nodes.js';
import type { NodePoolOptions } from './run.js';

type Options = NodePoolOptions<ConductorPlan, ConductorSnapshot> & { readonly policy?: Parameters<typeof resolvePolicy>[0] | undefined };

/** Well within the 30 seconds that a pod has to stop. */
const withdrawMilliseconds = 10_000;

const isRequest = ({ body }: ConductorWrite): boolean => Boolean((body as Node).metadata?.annotations?.[marks.stagingRequest]);

/**
 * Runs a conductor, and takes its requests to stage back however it ends. Nothing is lost by that: the agent's report says where the
 * operating system has been staged, and the next run asks again.
 */
export async function withdrawingRequests<Given extends Options, Result>(options: Given, run: (options: Given) => Promise<Result>) {
  const { target, policy = {}, dryRun, onWrite, onApplied, onWarning } = options;
  const { owner } = resolvePolicy(policy);
  let asked = new Set<string>();
  const observers: Pick<Options, 'onWrite' | 'onApplied'> = {
    onWrite(write) {
      if (isRequest(write)) asked.add(write.object.name);
      onWrite?.(write);
    },
    onApplied(plan, snapshot) {
      const found = snapshot.nodes.filter(({ metadata }) => metadata?.annotations?.[marks.stagingRequest] !== undefined);
      const written = plan.writes.filter(isRequest).map(({ object }) => object.name);
      asked = new Set([...found.map(({ metadata }) => metadata?.name ?? ''), ...written]);
      onApplied?.(plan, snapshot);
    },
  };
  try {
    return await run({ ...options, ...observers });
  } finally {
    if (dryRun === undefined && asked.size > 0)
      await withdraw(target, [...asked], owner).catch((error: unknown) => {
        const cause = error instanceof Error ? error.message : String(error);
        onWarning?.(`nodes may still have the annotation ${marks.stagingRequest} (${cause}); the next run uses or removes it`);
      });
  }
}

async function withdraw(target: KubeClient, names: readonly string[], owner: string): Promise<void> {
  const signal = AbortSignal.timeout(withdrawMilliseconds);
  const left = [...names];
  for (let name = left.shift(); name !== undefined; name = left.shift()) {
    const node = await find<Node>(target, resources.nodes, { name }, signal);
    if (node === undefined || stagingOf(node).request?.owner !== owner) continue;
    const body = { metadata: { resourceVersion: node.metadata?.resourceVersion, annotations: { [marks.stagingRequest]: null } } };
    await target.patch(resources.nodes, { name }, { type: 'merge', body }, { signal }).catch((error: unknown) => {
      // The agent answers a request with a write of its own.
      if (!isKubeError(error, 'Conflict')) throw error;
      left.push(name);
    });
  }
}
