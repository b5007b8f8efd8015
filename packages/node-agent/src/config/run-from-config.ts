import { ConfigError, isKubeError, type ProgramContext, StartError } from '@gardener-inplace/kube-runtime';
import { acquireAgentLock } from '../adapters/agent-lock.js';
import { paths } from '../paths.js';
import { runNodeAgent } from '../run-node-agent.js';
import type { AgentConfig } from './agent-config.js';
import { writeFirstKubeconfig } from './first-kubeconfig.js';
import { keepTokens } from './keep-tokens.js';
import { openClient, portsFromConfig } from './ports-from-config.js';
import { settingsOf } from './settings-of.js';

/** Runs the agent until the signal aborts, or until it asks to be restarted. */
export async function runFromConfig(context: ProgramContext<AgentConfig>): Promise<void> {
  const { config, configFile, log, signal, clientOptions, serveProbes, defer } = context;
  await writeFirstKubeconfig(config, log, signal);
  if (signal.aborted) return;
  const client = await openClient(config, clientOptions).catch((error: unknown) => {
    if (!isKubeError(error)) throw error;
    const problem =
      config.server === undefined
        ? { path: 'kubeconfig', help: `put a kubeconfig there, or set apiServer and put a bootstrap token into ${paths.bootstrapToken}` }
        : { path: 'server', help: "set it to the URL of this node's API server" };
    throw new ConfigError('CONFIG_INVALID', { object: configFile, detail: error.message, ...problem });
  });
  defer('client', () => client.close());
  const lock = await acquireAgentLock(config.root);
  if (!lock.isHeld)
    throw new StartError('AGENT_RUNNING', {
      where: `process ${lock.pid}`,
      detail: 'another agent runs on this node',
      help: 'stop it first',
    });
  try {
    const ports = portsFromConfig(config, client, log, signal);
    log.info({ root: config.root, probes: await serveProbes() }, 'node agent started');
    if (config.tokens.length > 0) void keepTokens(ports, signal);
    const end = await runNodeAgent({ ports, ...settingsOf(config), timeouts: config.timeouts, signal });
    log.info({ end }, 'node agent ended');
  } finally {
    await lock.release();
  }
}
