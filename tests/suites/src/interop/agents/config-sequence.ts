import type { ContainerdConfig, File, Unit } from '@gardener-inplace/api';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { secretWith } from '../test-node/cluster.js';
import type { Step } from '../test-node/steps.js';
import {
  poolSecret,
  type TestNode,
  tokenSecret,
  writeAgentSettings,
} from '../test-node/test-node.js';
import {
  configOf,
  dropIn,
  firstSample,
  hostFile,
  inline,
  type Sample,
  service,
  tool,
} from './sample-config.js';

type Change = (sample: Sample) => Partial<Sample>;

/** A change of the previous config. */
export interface Edit {
  readonly name: string;
  readonly change: Change;
  readonly needsDrain?: boolean;
  /** Runs before the config is published. */
  readonly before?: (node: TestNode) => unknown;
}

const set =
  (fields: Partial<Sample>): Change =>
  () =>
    fields;
const unit =
  (name: string, fields: Partial<Unit>): Change =>
  ({ units }) => ({ units: units.map((old) => (old.name === name ? { ...old, ...fields } : old)) });
const file =
  (path: string, fields: Partial<File>): Change =>
  ({ files }) => ({ files: files.map((old) => (old.path === path ? { ...old, ...fields } : old)) });
const withoutUnit =
  (name: string): Change =>
  ({ units }) => ({ units: units.filter((old) => old.name !== name) });
const withoutFile =
  (path: string): Change =>
  ({ files }) => ({ files: files.filter((old) => old.path !== path) });
const kubelet =
  (fields: Sample['kubelet']): Change =>
  (sample) => ({ kubelet: { ...sample.kubelet, ...fields } });
const write =
  (path: string, text: string) =>
  ({ disk }: TestNode) =>
    disk.write(path, text);

export const first: Edit = {
  name: 'first',
  change: set({}),
  before: ({ cluster, disk }) => {
    disk.write('/images/tool', 'tool 1\n');
    disk.write('/etc/systemd/system/foreign.service', service('/opt/bin/foreign'));
    disk.write(
      '/etc/systemd/system/foreign.service.d/90-administrator.conf',
      '[Service]\nNice=9\n',
    );
    disk.write('/usr/lib/systemd/system/distro.service', service('/usr/bin/distro'));
    return cluster.putSecret(secretWith('referenced', { key: 'secret text' }));
  },
};

export const keyRotation: Edit = {
  name: 'sa-rotation',
  change: set({ keyRotation: '2026-12-20T10:00:00Z' }),
  needsDrain: true,
  before: ({ cluster }) => cluster.putSecret(secretWith(tokenSecret, { token: 'token-2' })),
};

export const caRotation: Edit = {
  name: 'ca-rotation',
  change: set({ caRotation: '2026-12-21T10:00:00Z' }),
  needsDrain: true,
};

/** A node's life in 31 configs: files, drop-ins and units, then every kind of in-place update. */
export const lifeOfANode: readonly Edit[] = [
  first,
  { name: 'file-of-unit-changed', change: file('/etc/own.conf', { content: inline('a=2\n') }) },
  {
    name: 'file-of-no-unit-changed',
    change: file('/etc/plain.conf', { content: inline('changed\n') }),
  },
  { name: 'permissions-changed', change: file('/etc/own.conf', { permissions: 0o600 }) },
  {
    name: 'extension-file-changed',
    change: ({ extensionFiles }) => ({
      extensionFiles: extensionFiles.map((old) => ({ ...old, content: inline('extension 2\n') })),
    }),
  },
  {
    name: 'drop-in-changed',
    change: unit('foreign.service', {
      dropIns: [dropIn('10-ours.conf', 11), dropIn('20-ours.conf', 2)],
    }),
  },
  {
    name: 'drop-in-removed',
    change: unit('foreign.service', { dropIns: [dropIn('10-ours.conf', 11)] }),
  },
  { name: 'drop-in-added', change: unit('own.service', { dropIns: [dropIn('60-new.conf', 6)] }) },
  { name: 'all-drop-ins-removed', change: unit('foreign.service', { dropIns: [] }) },
  {
    name: 'drop-ins-back',
    change: unit('foreign.service', { dropIns: [dropIn('10-ours.conf', 1)] }),
  },
  { name: 'unit-disabled', change: unit('own.service', { enable: false }) },
  { name: 'unit-enabled', change: unit('own.service', { enable: true }) },
  { name: 'unit-command-only-changed', change: unit('own.service', { command: 'restart' }) },
  { name: 'foreign-unit-removed', change: withoutUnit('foreign.service') },
  { name: 'distro-unit-removed', change: withoutUnit('distro.service') },
  { name: 'own-unit-removed', change: withoutUnit('stopped.service') },
  { name: 'file-removed', change: withoutFile('/etc/plain.conf') },
  {
    name: 'file-moved-to-extension',
    change: (sample) => ({
      ...withoutFile(hostFile.path)(sample),
      extensionFiles: [...sample.extensionFiles, hostFile],
    }),
  },
  {
    name: 'image-tag-changed',
    change: file('/opt/bin/tool', { content: tool(2) }),
    before: write('/images/tool', 'tool 2\n'),
  },
  {
    name: 'agent-unit-changed',
    change: unit('gardener-node-agent.service', {
      content: `${service('/opt/bin/gardener-node-agent')}Nice=1\n`,
    }),
  },
  { name: 'kubelet-patch-version', change: set({ kubernetes: '1.35.5' }) },
  { name: 'kubelet-other-setting', change: kubelet({ maxPods: 99 }) },
  {
    name: 'kubelet-reserved',
    change: kubelet({ kubeReserved: { cpu: '100m', memory: '2Gi' } }),
    needsDrain: true,
  },
  {
    name: 'cpu-manager-policy',
    change: kubelet({ cpuManagerPolicy: 'static' }),
    needsDrain: true,
    before: write('/var/lib/kubelet/cpu_manager_state', '{"policyName":"none"}'),
  },
  { name: 'kubelet-minor', change: set({ kubernetes: '1.36.2' }), needsDrain: true },
  keyRotation,
  caRotation,
  { name: 'os-update', change: set({ image: '1592.4.0' }), needsDrain: true },
  {
    name: 'os-update-inline',
    change: set({ image: '1592.5.0' }),
    needsDrain: true,
    before: write('/run/os-mode', 'inline'),
  },
  {
    name: 'os-update-network-once',
    change: set({ image: '1592.6.0' }),
    needsDrain: true,
    before: write('/run/os-mode', 'network-once'),
  },
  {
    name: 'os-and-kubelet',
    change: set({ image: '1592.7.0', kubernetes: '1.37.0' }),
    needsDrain: true,
  },
];

const containerd =
  (fields: Partial<ContainerdConfig>): Change =>
  (sample) => ({
    containerd: { sandboxImage: 'registry.example.com/pause:3.9', ...sample.containerd, ...fields },
  });

/**
 * Changes of containerd's settings. Agents probe `mirror`, so it must be the URL of a server of the
 * scene.
 */
export function containerdEdits(mirror: string): readonly Edit[] {
  const probed = {
    upstream: 'registry.example.com',
    server: mirror,
    hosts: [{ url: mirror }],
    readinessProbe: true,
  };
  const hosts = [
    {
      url: `${mirror}/v2`,
      capabilities: ['pull'],
      caCerts: ['/etc/mirror.crt'],
      overridePath: true,
    },
    { url: mirror },
  ];
  const runtime = ['io.containerd.grpc.v1.cri', 'containerd', 'runtimes', 'sandboxed'];
  return [
    { name: 'containerd-configured', change: containerd({}) },
    {
      name: 'sandbox-image-changed',
      change: containerd({ sandboxImage: 'registry.example.com/pause:3.10' }),
    },
    { name: 'cgroup-driver-set', change: set({ cgroupDriver: 'systemd' }) },
    {
      name: 'mirrors-added',
      change: containerd({ registries: [probed, { upstream: 'other.example.com', hosts }] }),
    },
    { name: 'mirror-removed', change: containerd({ registries: [probed] }) },
    {
      name: 'plugin-added',
      change: containerd({
        plugins: [{ path: runtime, values: { runtime_type: 'io.containerd.runsc.v1' } }],
      }),
    },
    { name: 'plugin-removed', change: containerd({ plugins: [{ op: 'remove', path: runtime }] }) },
  ];
}

/** Each step keeps the changes of those before it. */
export function stepsOf(edits: readonly Edit[]): readonly Step[] {
  return edits.map(({ name, needsDrain = false, before }, index) => {
    const sample = edits
      .slice(0, index + 1)
      .reduce<Sample>((old, { change }) => ({ ...old, ...change(old) }), firstSample);
    const prepare: Step['prepare'] = async (node) => {
      // A simulated kubelet's binary holds its version.
      if (node.disk.read('/images/kubelet') !== sample.kubernetes && index > 0) {
        writeAgentSettings(node, sample.kubernetes);
      }
      node.disk.write('/images/kubelet', sample.kubernetes);
      await before?.(node);
      return nodeAgentSecretOf(configOf(sample), { name: poolSecret });
    };
    return { name, needsDrain, prepare };
  });
}
