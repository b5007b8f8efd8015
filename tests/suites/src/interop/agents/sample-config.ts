import type {
  ContainerdConfig,
  File,
  OperatingSystemConfig,
  Shoot,
  ShootWorker,
  Unit,
} from '@gardener-inplace/api';
import { buildOperatingSystemConfig } from '@gardener-inplace/worker-pool';
import { base64 } from '../test-node/cluster.js';
import { firstVersions, nodeName } from '../test-node/test-node.js';

/** The parts of the sample config that steps change. */
export interface Sample {
  readonly kubernetes: string;
  readonly image: string;
  readonly kubelet: NonNullable<Shoot['spec']['kubernetes']['kubelet']>;
  /** When the last rotations began. */
  readonly caRotation?: string;
  readonly keyRotation?: string;
  readonly containerd?: ContainerdConfig;
  readonly cgroupDriver?: 'systemd' | 'cgroupfs';
  readonly units: readonly Unit[];
  readonly files: readonly File[];
  readonly extensionFiles: readonly File[];
}

export const inline = (data: string): File['content'] => ({ inline: { encoding: '', data } });
export const tool = (tag: number): File['content'] => ({
  imageRef: { image: `registry.example.com/tool:${tag}`, filePathInImage: '/tool' },
});
export const dropIn = (name: string, nice: number) => ({
  name,
  content: `[Service]\nNice=${nice}\n`,
});
export const service = (program: string): string => `[Service]\nExecStart=${program}\n`;

/**
 * Belongs to the agent's unit, so the agent restarts when the Kubernetes version changes, as it
 * does in a Shoot.
 */
const versionFile = '/run/kubernetes-version';
export const hostFile: File = {
  path: '/etc/this-host',
  content: inline('here'),
  hostName: nodeName,
};

/** Has every kind of unit and of file content. */
export const firstSample: Sample = {
  ...firstVersions,
  kubelet: {},
  units: [
    {
      name: 'own.service',
      command: 'start',
      enable: true,
      content: service('/opt/bin/own'),
      filePaths: ['/etc/own.conf'],
    },
    { name: 'off.service', enable: false, content: service('/bin/false') },
    { name: 'stopped.service', command: 'stop', enable: true, content: service('/bin/true') },
    { name: 'foreign.service', dropIns: [dropIn('10-ours.conf', 1), dropIn('20-ours.conf', 2)] },
    { name: 'distro.service', dropIns: [dropIn('10-ours.conf', 1)] },
    {
      name: 'gardener-node-agent.service',
      enable: true,
      content: service('/opt/bin/gardener-node-agent'),
      filePaths: [versionFile],
    },
  ],
  files: [
    { path: '/etc/own.conf', permissions: 0o644, content: inline('a=1\n') },
    { path: '/etc/plain.conf', content: inline('no permissions\n') },
    {
      path: '/opt/bin/run.sh',
      permissions: 0o755,
      content: { inline: { encoding: 'b64', data: base64('#!/bin/sh\necho ü\n') } },
    },
    {
      path: '/etc/from-secret',
      permissions: 0o640,
      content: { secretRef: { name: 'referenced', dataKey: 'key' } },
    },
    { path: '/opt/bin/tool', permissions: 0o755, content: tool(1) },
    { path: '/etc/other-host', content: inline('not here'), hostName: 'worker-9' },
    hostFile,
    { path: '/etc/setuid', permissions: 0o4755, content: inline('setuid') },
  ],
  extensionFiles: [
    { path: '/etc/extension.conf', permissions: 0o600, content: inline('extension\n') },
  ],
};

export function configOf(sample: Sample): OperatingSystemConfig {
  const {
    kubernetes,
    image,
    kubelet,
    caRotation,
    keyRotation,
    containerd,
    cgroupDriver,
    units,
    files,
    extensionFiles,
  } = sample;
  const pool: ShootWorker = {
    name: 'pool',
    updateStrategy: 'AutoInPlaceUpdate',
    minimum: 1,
    maximum: 1,
    machine: { type: 'large', image: { name: 'gardenlinux', version: image } },
  };
  const rotation = {
    ...(caRotation && { certificateAuthorities: { lastInitiationTime: caRotation } }),
    ...(keyRotation && { serviceAccountKey: { lastInitiationTime: keyRotation } }),
  };
  const built = buildOperatingSystemConfig({
    shoot: {
      metadata: { name: 'demo' },
      spec: {
        kubernetes: { version: kubernetes, kubelet },
        provider: { type: 'metal', workers: [pool] },
      },
      ...(Object.keys(rotation).length > 0 && { status: { credentials: { rotation } } }),
    },
    pool,
    kubeletImage: `registry.example.com/kubelet:v${kubernetes}`,
    criConfig: {
      name: 'containerd',
      ...(containerd && { containerd }),
      ...(cgroupDriver && { cgroupDriver }),
    },
    units,
    files: [
      ...files,
      { path: versionFile, permissions: 0o600, content: inline(`${kubernetes}\n`) },
    ],
  });
  if (!built.ok) throw new Error(`the sample config is invalid: ${JSON.stringify(built.error)}`);
  const extensionUnits = [
    {
      name: 'own.service',
      filePaths: ['/etc/extension.conf'],
      dropIns: [dropIn('50-ext.conf', 3)],
    },
  ];
  return {
    ...built.value,
    status: {
      extensionFiles,
      extensionUnits,
      inPlaceUpdates: { osUpdate: { command: '/opt/update-os', args: [image] } },
    },
  };
}
