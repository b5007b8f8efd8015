import type { Manifest } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import { type FlagName, policyFlags } from '../command-line/flags.js';
import { conductor } from './conductor.js';
import { agent, controller, webhook } from './programs.js';

/** Something that `kubectl inplace manifests` can print. */
interface Component {
  /** The flags that apply to it. Others are refused, so that none is silently ignored. */
  readonly flags: readonly FlagName[];
  readonly manifests: (call: Call) => Promise<readonly Manifest[]>;
}

const deployment = [
  'image',
  'namespace',
  'config',
  'memory',
  'target-user',
  'target-secret',
  'for',
  'in-place-pools',
  'host-network',
  'api-server',
] as const;

export const components: Readonly<Record<string, Component>> = {
  controller: { flags: [...deployment, 'pools', 'policy'], manifests: controller },
  webhook: {
    flags: [...deployment, 'kubernetes-version', 'ca-file', 'tls-secret'],
    manifests: webhook,
  },
  agent: {
    flags: [
      'image',
      'namespace',
      'pools',
      'secrets',
      'no-heartbeat',
      'in-place-pools',
      'config',
      'uninstall',
    ],
    manifests: agent,
  },
  conductor: {
    flags: ['image', 'namespace', 'pools', 'memory', 'policy', ...policyFlags],
    manifests: conductor,
  },
};
