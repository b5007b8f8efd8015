import { readKubeconfigContexts } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';

/** The kubeconfig's contexts, and the one that the command uses. What is wrong with a kubeconfig is reported when it is opened. */
export async function kubeconfigContexts({ flags, env }: Pick<Call, 'flags' | 'env'>): ReturnType<typeof readKubeconfigContexts> {
  const { current, names } = await readKubeconfigContexts({ kubeconfig: flags.kubeconfig || undefined, env });
  return { current: flags.context || current, names };
}

/** The names of the kubeconfig's contexts, and the one in use. */
export async function kubeconfigContexts({
  flags,
  env,
}: Pick<Call, 'flags' | 'env'>): Promise<{ readonly current: string | undefined; readonly names: readonly string[] }> {
  const paths = flags.kubeconfig ?? (env['KUBECONFIG'] || join(env['HOME'] ?? homedir(), '.kube', 'config'));
  const configs = await Promise.all(paths.split(delimiter).map(readConfig));
  const isName = (name: unknown): name is string => typeof name === 'string' && name !== '';
  const contexts = configs.flatMap(({ contexts: list }) => (Array.isArray(list) ? (list as readonly (NamedContext | null)[]) : []));
  return {
    current: flags.context ?? configs.map((config) => config['current-context']).find(isName),
    names: contexts.map((each) => each?.name).filter(isName),
  };
}
