import type { Logger } from '@gardener-inplace/kube-runtime';
import { createKubeconfigAccess } from '../adapters/kubeconfig-access.js';
import { createRootedFiles } from '../adapters/rooted-files.js';
import { systemClock } from '../adapters/system-clock.js';
import { targetOf } from '../credentials/kubeconfig.js';
import { newAgentKubeconfig, requestByAnyMeans } from '../credentials/renewal.js';
import { paths } from '../paths.js';
import type { Clock } from '../ports.js';
import { defaultSettings, defaultTimeouts } from '../settings.js';
import type { AgentConfig } from './agent-config.js';
import { gardenerAuthorities } from './gardener-config.js';
import { settingsOf } from './settings-of.js';

/**
 * Gives the agent of a new machine its kubeconfig, by means of the machine's bootstrap token. One that can't be read, because somebody wrote
 * half of it, is replaced too. Asks until somebody signs its certificate, or until the signal; does nothing where there is nothing to ask with.
 */
export async function writeFirstKubeconfig(config: AgentConfig, logger: Logger, signal: AbortSignal): Promise<void> {
  if (config.kubeconfig === undefined) return;
  const { root, nodeName, timeouts } = config;
  const files = createRootedFiles(root);
  const present = await files.read(config.kubeconfig);
  if (present !== undefined && (await targetOf(present)) !== undefined) return;
  if ((await files.read(paths.bootstrapToken)) === undefined && (await files.read(paths.kubeletClientCertificate)) === undefined) return;
  const settings = { ...defaultSettings, ...settingsOf(config), timeouts: { ...defaultTimeouts, ...timeouts } };
  const access = createKubeconfigAccess({ root, nodeName, clock: systemClock });
  const context = { ports: { files, access, authorities: gardenerAuthorities(root), logger, clock: systemClock }, settings, signal };
  logger.info({ path: config.kubeconfig }, 'the agent has no kubeconfig and asks for a certificate');
  const kubeconfig = await insist(
    () => newAgentKubeconfig(context, (...wanted) => requestByAnyMeans(context, true, ...wanted)),
    context.ports,
    signal,
  );
  if (kubeconfig === undefined) return;
  if ('text' in kubeconfig) await files.write(config.kubeconfig, kubeconfig.text, 0o600);
  else logger.error({ detail: kubeconfig.problem, help: 'set apiServer in the config file' }, 'cannot create a kubeconfig for the agent');
}

const firstPause = 1000;
const longestPause = 60_000;

/** The network of a new machine may come up late, and systemd gives up on a service that ends too often. Undefined after the signal. */
export async function insist<T>(
  ask: () => Promise<T>,
  { clock, logger }: { readonly clock: Clock; readonly logger: Pick<Logger, 'error'> },
  signal: AbortSignal,
): Promise<T | undefined> {
  for (let pause = firstPause; !signal.aborted; pause = Math.min(pause * 2, longestPause)) {
    try {
      return await ask();
    } catch (error) {
      if (signal.aborted) return undefined;
      const detail = error instanceof Error ? error.message : String(error);
      logger.error({ detail, seconds: pause / 1000 }, 'no certificate was issued yet; retrying');
      await clock.sleep(pause, signal).catch(() => undefined);
    }
  }
  return undefined;
}
