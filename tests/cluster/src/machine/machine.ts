import type { Host, HostFacts, Server } from '@gardener-inplace/simulation';
import { type Life, startLife } from './machine-life.js';
import type { MachineOptions } from './machine-options.js';

/** A stand-in machine: a directory for its disk, a real agent process, a simulated kubelet. */
export interface Machine extends Server, Host {
  /** Whether the kubelet would answer its health probe. */
  isHealthy(): boolean;
  /**
   * Stops the agent with SIGTERM and resolves when it has exited. The machine then starts it again.
   */
  restartAgent(): Promise<void>;
  /** Ends what runs on it; resolves when nothing does any more. */
  stop(): Promise<void>;
}

const off: HostFacts = { isUp: false, bootID: '', osImage: '', kubeletVersion: '' };

/**
 * A machine that is off. Booted once, further boots change nothing; released, it can be booted
 * again as if it were new.
 */
export function createMachine(options: MachineOptions): Machine {
  let life: Life | undefined;
  const facts = (): HostFacts => life?.facts() ?? off;
  const machine: Machine = {
    node: options.node,
    facts: async () => facts(),
    isHealthy: () => facts().isUp,
    boot: async (node) => {
      life ??= startLife({ ...options, node, host: machine });
      try {
        await life.booted;
      } catch (error) {
        await machine.release();
        throw error;
      }
    },
    release: async () => {
      const ending = life;
      life = undefined;
      await ending?.wipe();
    },
    restartAgent: async () => life?.restartAgent(),
    stop: async () => life?.end(),
  };
  return machine;
}
