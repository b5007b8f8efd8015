// The table of the components that `kubectl inplace manifests` can install.
import type { Manifest } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import { type FlagName, policyFlags } from '../command-line/flags.js';
import { generateAgent } from './agent.js';
import { generateConductor } from './conductor.js';
import { generateController } from './controller.js';
import { generateWebhook } from './webhook.js';

interface Component {
  /** The flags that apply. Others are refused, so that none is silently ignored. */
  readonly flags: readonly FlagName[];
  readonly manifests: (call: Call) => Promise<readonly Manifest[]>;
}

/** The flags that the controller and the webhook have in common. */
const deploymentFlags = [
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
  controller: { flags: [...deploymentFlags, 'pools', 'policy'], manifests: generateController },
  webhook: {
    flags: [...deploymentFlags, 'kubernetes-version', 'ca-file', 'tls-secret'],
    manifests: generateWebhook,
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
    manifests: generateAgent,
  },
  conductor: {
    flags: ['image', 'namespace', 'pools', 'memory', 'policy', ...policyFlags],
    manifests: generateConductor,
  },
};
