import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { type Given, type Outcome, runCommand } from '../run-command.js';

/** A Shoot's own cluster: the manual pool `gpu` with candidates, and no machines. */
export interface ShootCluster extends Pick<Landscape, 'cluster' | 'kubeconfig' | 'node' | 'stop'> {
  readonly run: (line: string | readonly string[], given?: Given) => Promise<Outcome>;
  /** Selected nodes, in order. */
  readonly selections: readonly string[];
  /** Replaces a node's labels and the reason of its condition. */
  readonly put: (name: string, labels: Readonly<Record<string, string>>, reason?: string) => void;
  readonly finish: (name: string) => void;
  /** What machine-controller-manager does with a selected node. Default: `finish`. */
  onSelected: (name: string) => void;
}

export const candidate = { [marks.candidate]: 'true' };

export const gpuNode = (
  name: string,
  labels: Readonly<Record<string, string>>,
  reason = 'CandidateForUpdate',
): Node => ({
  metadata: { name, uid: `uid-${name}`, labels: { [marks.pool]: 'gpu', ...labels } },
  status: {
    conditions: [
      { type: 'Ready', status: 'True' },
      {
        type: marks.inPlaceCondition,
        status: 'True',
        reason,
        lastTransitionTime: '2026-11-30T12:00:00Z',
      },
    ],
  },
});

export async function startShootCluster(names: readonly string[]): Promise<ShootCluster> {
  const { cluster, kubeconfig, node, stop } = await startLandscape([]);
  const selections: string[] = [];
  const put: ShootCluster['put'] = (...facts) => {
    cluster.store.put(resources.nodes, gpuNode(...facts));
  };
  const finish = (name: string): void => put(name, {}, 'UpdateSuccessful');
  const run: ShootCluster['run'] = (line, given) =>
    runCommand(typeof line === 'string' ? line.split(' ') : line, {
      ...given,
      env: { KUBECONFIG: kubeconfig, ...given?.env },
    });
  const shoot = {
    cluster,
    kubeconfig,
    node,
    stop,
    selections,
    put,
    finish,
    run,
    onSelected: finish,
  };
  const isSelected = (object: Node | undefined): boolean =>
    object?.metadata?.labels?.[marks.selected] !== undefined;
  for (const name of names) put(name, candidate);
  cluster.onWrite(({ name, before, after }) => {
    if (isSelected(before) || !isSelected(after)) return;
    selections.push(name);
    shoot.onSelected(name);
  });
  cluster.onWrite(({ after }) => {
    // The kubelet's part of an eviction.
    const { name = '', namespace, deletionTimestamp } = (after as Pod | undefined)?.metadata ?? {};
    if (namespace && deletionTimestamp) {
      queueMicrotask(() => cluster.store.remove(resources.pods, { namespace, name }));
    }
  });
  return shoot;
}

/** Presses Ctrl-C once the command has printed this text. */
export function interruptAt(text: string): Given {
  const interrupt = new AbortController();
  return {
    signal: interrupt.signal,
    stdout: { write: (line) => line.includes(text) && interrupt.abort() },
  };
}

/** Every run of `roll` in this cluster notes that the pool may be automatic. */
export const withoutStrategyNote = (stderr: string): string =>
  stderr.replace(/^note: if pool gpu is automatic.*\n/m, '');
