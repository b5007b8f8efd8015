import { readKubeconfigContexts } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';

/**
 * The kubeconfig's contexts, and the one that the command uses. What is wrong with a kubeconfig is
 * reported when it is opened.
 */
export async function kubeconfigContexts({
  flags,
  env,
}: Pick<Call, 'flags' | 'env'>): ReturnType<typeof readKubeconfigContexts> {
  const { current, names } = await readKubeconfigContexts({
    kubeconfig: flags.kubeconfig || undefined,
    env,
  });
  return { current: flags.context || current, names };
}
