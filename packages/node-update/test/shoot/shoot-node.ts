import { type ContainerdConfig, marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import {
  createMemoryNode,
  type MemoryNode,
  type MemoryNodeOptions,
  type NodeAgentOptions,
  type Ports,
} from '../../src/index.js';
import {
  config,
  type ConfigParts,
  labelsOf,
  osRelease,
  plainNode,
  runUntilIdle,
  secretOf,
} from '../fixture.js';

export function withContainerd(
  containerd: Partial<ContainerdConfig> = {},
  parts: ConfigParts = {},
): OperatingSystemConfig {
  const base = config(parts);
  const criConfig = {
    name: 'containerd',
    cgroupDriver: 'systemd',
    containerd: { sandboxImage: 'pause:1', ...containerd },
  };
  return { ...base, spec: { ...base.spec, criConfig } };
}

export const newNode = (osc: OperatingSystemConfig, options: MemoryNodeOptions = {}): MemoryNode =>
  createMemoryNode({
    node: plainNode,
    secrets: [secretOf(osc)],
    osRelease: osRelease('1.0.0'),
    ...options,
  });

export const withPorts = (memory: MemoryNode, ports: Partial<Ports>): MemoryNode => ({
  ...memory,
  ports: { ...memory.ports, ...ports },
});

export const textOf = (memory: MemoryNode, path: string): string | undefined =>
  memory.files.get(path)?.content;
export const resultOf = (memory: MemoryNode): string | undefined =>
  labelsOf(memory)[marks.updateResult];

export const annotate = (memory: MemoryNode, annotations: Readonly<Record<string, string>>): void =>
  memory.setNode((node) => ({
    ...node,
    metadata: {
      ...node?.metadata,
      annotations: { ...node?.metadata?.annotations, ...annotations },
    },
  }));

/**
 * Runs the agent, with restarts, until it is idle or has logged `errors` errors. Returns the units
 * that it restarted.
 */
export async function settle(
  memory: MemoryNode,
  options: Partial<NodeAgentOptions> = {},
  errors = 1,
): Promise<readonly string[]> {
  const stop = new AbortController();
  const jobs = memory.jobs.length;
  let left = errors;
  const error = (fields: object, message: string): void => {
    memory.ports.logger.error({ ...fields }, message);
    left -= 1;
    if (left === 0) stop.abort();
  };
  const watched = withPorts(memory, { logger: { ...memory.ports.logger, error } });
  for (
    let starts = 0;
    (await runUntilIdle(watched, { ...options, signal: stop.signal })) === 'restart';
    starts += 1
  ) {
    if (starts > 3) throw new Error('the agent restarts forever');
  }
  return memory.jobs.slice(jobs).flatMap((job) => /^restart (.*)/.exec(job)?.[1] ?? []);
}

export function apply(
  memory: MemoryNode,
  osc: OperatingSystemConfig,
  options: Partial<NodeAgentOptions> = {},
): Promise<readonly string[]> {
  memory.setSecret(secretOf(osc));
  return settle(memory, options);
}

export async function bootWithFreshEtc(memory: MemoryNode, version: string): Promise<void> {
  await memory.ports.files.removeTree('/etc');
  memory.setOsRelease(osRelease(version));
  memory.reboot(`${await memory.ports.host.bootID()}+`);
}

export const updateCommand: NonNullable<MemoryNodeOptions['command']> = async (
  { args },
  memory,
) => {
  await bootWithFreshEtc(memory, args.at(-1) ?? '');
  return { exitCode: 0, output: '' };
};

/**
 * Makes an effect fail once after `arm`. `settle` then stops the agent, as if it had been killed
 * there.
 */
export function killSwitch(): {
  readonly arm: (effect: string) => void;
  readonly beforeEffect: (effect: string) => void;
} {
  let armed: string | undefined;
  return {
    arm: (effect) => {
      armed = effect;
    },
    beforeEffect: (effect) => {
      if (effect !== armed) return;
      armed = undefined;
      throw new Error('killed');
    },
  };
}
