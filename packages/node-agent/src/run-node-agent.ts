import { isKubeError } from '@gardener-inplace/kube-runtime';
import { createDoorbell } from './agent/doorbell.js';
import { type Agent, reconcile, type Reconciliation } from './agent/reconcile.js';
import { createCredentialManager } from './credentials/manager.js';
import { linkedSignal } from './linked-signal.js';
import type { Ports } from './ports.js';
import { defaultSettings, defaultTimeouts, type Settings, type Timeouts } from './settings.js';

export interface NodeAgentOptions extends Partial<Omit<Settings, 'nodeName' | 'timeouts'>> {
  readonly ports: Ports;
  readonly nodeName: string;
  readonly timeouts?: Partial<Timeouts>;
  /** Stops the agent. */
  readonly signal: AbortSignal;
}

/** Why the agent ended: it was told to, or its process must begin again (own unit or credentials changed). */
export type NodeAgentEnd = 'stopped' | 'restart';

/**
 * Applies the OperatingSystemConfig to one node, and updates the node in place once the orchestrator allows it. Runs until the signal
 * aborts, and leaves no watches or timers behind. After a crash it resumes from its journal.
 *
 * @source GEP-0031 "Gardener Node Agent"
 * @example await runNodeAgent({ ports, nodeName: 'node-1', signal: controller.signal });
 */
export async function runNodeAgent({ ports, timeouts, signal, ...settings }: NodeAgentOptions): Promise<NodeAgentEnd> {
  const own = linkedSignal(signal);
  const agent: Agent = {
    ports,
    signal: own.signal,
    settings: { ...defaultSettings, ...settings, timeouts: { ...defaultTimeouts, ...timeouts } },
  };
  const { poll, resync } = agent.settings.timeouts;
  const doorbell = createDoorbell();
  const secrets = watchNamedSecret(agent, doorbell.ring);
  const credentials = createCredentialManager(agent, doorbell.ring);
  try {
    ports.api.watchNode(doorbell.ring, agent.signal);
    await credentials.prepare();
    let failures = 0;
    let told: string | undefined;
    for (;;) {
      const outcome = await attempt(agent);
      if (outcome.then === 'retry') {
        failures += 1;
        if (await credentials.check(outcome.isRefused)) return 'restart';
        await doorbell.wait(ports.clock, backoff(failures, agent.settings.timeouts), agent.signal);
        continue;
      }
      failures = 0;
      if (outcome.then === 'restart') return 'restart';
      if (outcome.secretName !== undefined) secrets.follow(outcome.secretName);
      if (outcome.waitsFor !== told && outcome.waitsFor !== undefined) ports.logger.info({ for: outcome.waitsFor }, 'waiting');
      told = outcome.waitsFor ?? told;
      if (outcome.then === 'wait' && (await credentials.check(false))) return 'restart';
      if (outcome.then !== 'again') await doorbell.wait(ports.clock, outcome.then === 'wait' ? resync : poll, agent.signal);
    }
  } catch (error) {
    if (signal.aborted) return 'stopped';
    throw error;
  } finally {
    secrets.stop();
    own.end();
  }
}

interface Trouble {
  readonly then: 'retry';
  /** The API server doesn't know the agent. */
  readonly isRefused: boolean;
}

/** Trouble is logged and answered with a pause; it never ends the agent. */
async function attempt(agent: Agent): Promise<Reconciliation | Trouble> {
  try {
    return await reconcile(agent);
  } catch (error) {
    agent.signal.throwIfAborted();
    agent.ports.logger.error({ detail: error instanceof Error ? error.message : String(error) }, 'reconcile failed; will retry');
    return { then: 'retry', isRefused: isKubeError(error) && error.code === 401 };
  }
}

const longestPause = 60;

const backoff = (failures: number, { poll }: Timeouts): number => poll * Math.min(2 ** (failures - 1), longestPause);

/** The Node names its Secret, and may come to name another one. */
function watchNamedSecret({ ports, signal }: Agent, changed: () => void): { follow(name: string): void; stop(): void } {
  let watch: { readonly name: string; readonly controller: AbortController } | undefined;
  return {
    follow(name) {
      if (watch?.name === name) return;
      watch?.controller.abort();
      watch = { name, controller: new AbortController() };
      ports.api.watchSecret(name, changed, AbortSignal.any([signal, watch.controller.signal]));
    },
    stop: () => watch?.controller.abort(),
  };
}
