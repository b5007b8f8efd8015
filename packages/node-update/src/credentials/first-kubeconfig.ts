import type { Logger } from '@gardener-inplace/kube-runtime';
import { paths } from '../paths.js';
import type { Clock } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import type { CredentialContext } from './api-access.js';
import { parseKubeconfigTarget } from './kubeconfig.js';
import { newAgentKubeconfig, requestByAnyMeans } from './renewal.js';

/**
 * Gives the agent of a new machine its kubeconfig, using the machine's bootstrap token. A
 * kubeconfig that can't be read because it was only half written is replaced too. Keeps requesting
 * a certificate until one is signed or the signal aborts. Does nothing if there are no credentials
 * for the request.
 */
export async function writeFirstKubeconfig(context: CredentialContext): Promise<void> {
  const { files, logger } = context.ports;
  const path = context.settings.agentKubeconfig;
  const present = await files.read(path);
  if (present !== undefined && (await parseKubeconfigTarget(present)) !== undefined) return;
  if (
    (await files.read(paths.bootstrapToken)) === undefined &&
    (await files.read(paths.kubeletClientCertificate)) === undefined
  ) {
    return;
  }
  logger.info({ path }, 'the agent has no kubeconfig and asks for a certificate');
  const kubeconfig = await insist(
    () => newAgentKubeconfig(context, (...wanted) => requestByAnyMeans(context, true, ...wanted)),
    context.ports,
    context.signal,
  );
  if (kubeconfig === undefined) return;
  if ('text' in kubeconfig) {
    await files.write(path, kubeconfig.text, 0o600);
  } else {
    logger.error(
      { detail: kubeconfig.problem, help: 'set apiServer in the config file' },
      'cannot create a kubeconfig for the agent',
    );
  }
}

const firstRequestPause = 1000;
const longestRequestPause = 60_000;

/**
 * Retries until it succeeds: the network of a new machine may come up late, and systemd stops
 * restarting a service that exits too often. Resolves to undefined once the signal aborts.
 */
export async function insist<T>(
  ask: () => Promise<T>,
  { clock, logger }: { readonly clock: Clock; readonly logger: Pick<Logger, 'error'> },
  signal: AbortSignal,
): Promise<T | undefined> {
  for (
    let pause = firstRequestPause;
    !signal.aborted;
    pause = Math.min(pause * 2, longestRequestPause)
  ) {
    try {
      return await ask();
    } catch (error) {
      if (signal.aborted) return undefined;
      const detail = errorDetail(error);
      logger.error({ detail, seconds: pause / 1000 }, 'no certificate was issued yet; retrying');
      await clock.sleep(pause, signal).catch(() => undefined);
    }
  }
  return undefined;
}
