// Reads the names of the kubeconfig's contexts, without connecting to a cluster.
import { readKubeconfigContexts } from '@gardener-inplace/kube-runtime/internal';
import type { Call } from '../command-line/command.js';

interface Contexts {
  /** The context that the command uses. */
  readonly current: string | undefined;
  readonly names: readonly string[];
}

/** Reads the contexts. An invalid kubeconfig is not reported here, but when a command connects. */
export async function readContexts({ flags, env }: Pick<Call, 'flags' | 'env'>): Promise<Contexts> {
  const { current, names } = await readKubeconfigContexts({
    kubeconfig: flags.kubeconfig || undefined,
    env,
  });
  return { current: flags.context || current, names };
}
