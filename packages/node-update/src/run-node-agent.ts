import { isKubeError } from '@gardener-inplace/kube-runtime';
import { createNotifier } from './agent/notifier.js';
import type { Agent } from './agent/agent.js';
import { reconcile, type Reconciliation } from './agent/reconcile.js';
import { createCredentialManager } from './credentials/manager.js';
import { withIdleReads } from './idle-reads.js';
import { linkedSignal } from './linked-signal.js';
import { type ClientApi, withPlainObjects } from './plain-api.js';
import type { Ports } from './ports.js';
import { errorDetail } from './problems/error-detail.js';
import { missingSecret } from './problems/problem.js';
import { defaultSettings, defaultTimeouts, type Settings, type Timeouts } from './settings.js';

/** The node that `runNodeAgent` manages, the ports to reach it, and settings that have defaults. */
export interface NodeAgentOptions extends Partial<Omit<Settings, 'nodeName' | 'timeouts'>> {
  /** Access to the machine and the cluster; `createMemoryNode` provides a simulated set. */
  readonly ports: Ports;
  /** Name of the Node object. */
  readonly nodeName: string;
  /** In milliseconds. Each has its default in {@link Timeouts}. */
  readonly timeouts?: Partial<Timeouts>;
  /** Stops the agent. */
  readonly signal: AbortSignal;
}

/** {@link NodeAgentOptions} with an API that returns objects as its client provides them. */
interface NodeAgentInput extends Omit<NodeAgentOptions, 'ports'> {
  /** Access to the machine and the cluster; `createMemoryNode` provides a simulated set. */
  readonly ports: Omit<Ports, 'api'> & { readonly api: ClientApi };
}

/**
 * Why the agent ended: it was told to, or its process must begin again (own unit or credentials
 * changed).
 */
export type NodeAgentEnd = 'stopped' | 'restart';

/**
 * Applies the OperatingSystemConfig to one node, and updates the node in place once the
 * orchestrator allows it. Runs until the signal aborts, and leaves no watches or timers behind.
 * After a crash it resumes from its journal.
 *
 * The heartbeat and the health checks belong to the agent program, so this function does not run
 * them. It reports its errors to `ports.problems`.
 *
 * @source GEP-0031 "Gardener Node Agent"
 * @example await runNodeAgent({ ports, nodeName: 'node-1', signal: controller.signal });
 */
export async function runNodeAgent({
  ports,
  timeouts,
  signal,
  ...settings
}: NodeAgentInput): Promise<NodeAgentEnd> {
  const own = linkedSignal(signal);
  const reads = withIdleReads(withPlainObjects(ports.api));
  const agent: Agent = {
    ports: { ...ports, api: reads.api },
    memory: {},
    signal: own.signal,
    settings: { ...defaultSettings, ...settings, timeouts: { ...defaultTimeouts, ...timeouts } },
  };
  const { poll, resync } = agent.settings.timeouts;
  const notifier = createNotifier();
  const secrets = watchNamedSecret(agent, () => {
    agent.memory?.staging?.onSecretChange?.();
    notifier.notify();
  });
  const credentials = createCredentialManager(agent, notifier.notify);
  try {
    ports.api.watchNode(notifier.notify, agent.signal);
    await credentials.prepare();
    let failures = 0;
    let told: string | undefined;
    let isIdle = false;
    let looks = 0;
    for (;;) {
      reads.begin(isIdle);
      const outcome = await tryReconcile(agent);
      isIdle = outcome.then === 'wait' || outcome.then === 'follow';
      looks = outcome.then === 'follow' ? looks + 1 : 0;
      if (outcome.then === 'retry') {
        failures += 1;
        if (await credentials.check(outcome.isRefused)) return 'restart';
        await notifier.wait(ports.clock, backoff(failures, agent.settings.timeouts), agent.signal);
        continue;
      }
      // A unit that is starting may fail again.
      if (outcome.then !== 'follow') failures = 0;
      if (outcome.then === 'restart') return 'restart';
      if (outcome.secretName !== undefined) secrets.follow(outcome.secretName);
      if (outcome.waitsFor !== told && outcome.waitsFor !== undefined) {
        ports.logger.info({ for: outcome.waitsFor }, 'waiting');
      }
      told = outcome.waitsFor ?? told;
      if (isIdle && (await credentials.check(false))) return 'restart';
      // The longer a unit takes, the less often it is looked at.
      const pause =
        outcome.then === 'wait'
          ? Math.min(outcome.requeueAfter ?? resync, resync)
          : poll * Math.min(1 + looks / 10, 10);
      if (outcome.then !== 'again') await notifier.wait(ports.clock, pause, agent.signal);
    }
  } catch (error) {
    if (signal.aborted) return 'stopped';
    throw error;
  } finally {
    secrets.stop();
    own.end();
  }
}

interface ReconcileFailure {
  readonly then: 'retry';
  /** The API server doesn't know the agent. */
  readonly isRefused: boolean;
}

/** An error is logged, reported and followed by a pause; it never ends the agent. */
async function tryReconcile(agent: Agent): Promise<Reconciliation | ReconcileFailure> {
  const { logger, problems } = agent.ports;
  try {
    const outcome = await reconcile(agent);
    const { waitsFor, secretName } = outcome;
    if (outcome.then === 'wait') problems?.clear('jobs');
    if (waitsFor !== 'config' || secretName === undefined) {
      problems?.clear('reconcile');
    } else {
      problems?.report(
        'reconcile',
        missingSecret(secretName, `Secret ${secretName} does not exist or has no osc.yaml`),
      );
    }
    return outcome;
  } catch (error) {
    agent.signal.throwIfAborted();
    problems?.report('reconcile', error);
    logger.error({ detail: errorDetail(error) }, 'reconcile failed; will retry');
    return { then: 'retry', isRefused: isKubeError(error) && error.code === 401 };
  } finally {
    problems?.clear('step');
  }
}

const maximumBackoffFactor = 60;

const backoff = (failures: number, { poll }: Timeouts): number =>
  poll * Math.min(2 ** (failures - 1), maximumBackoffFactor);

/** The Node names its Secret, and may come to name another one. */
function watchNamedSecret(
  { ports, signal }: Agent,
  changed: () => void,
): { follow(name: string): void; stop(): void } {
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
