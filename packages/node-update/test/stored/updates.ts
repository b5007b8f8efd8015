import {
  type File,
  marks,
  type Node,
  type OperatingSystemConfig,
  type Secret,
  type Unit,
} from '@gardener-inplace/api';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { type MemoryNode, runNodeAgent } from '../../src/index.js';
import { defaultTimeouts } from '../../src/settings.js';

const secretName = 'gardener-node-agent-worker-1';

interface Versions {
  readonly os: string;
  readonly kubelet: string;
  readonly files: Readonly<Record<string, string>>;
  readonly caRotation?: string;
  readonly units?: readonly Unit[];
}

const file = (path: string, data: string): File => ({
  path,
  permissions: 0o644,
  content: { inline: { encoding: '', data } },
});

const configOf = ({
  os,
  kubelet,
  files,
  caRotation,
  units = [],
}: Versions): OperatingSystemConfig => ({
  metadata: { name: secretName },
  spec: {
    inPlaceUpdates: {
      operatingSystemVersion: os,
      kubelet,
      ...(caRotation === undefined
        ? {}
        : {
            credentialsRotation: {
              certificateAuthorities: { lastInitiationTime: caRotation },
              serviceAccountKey: { lastInitiationTime: null },
            },
          }),
    },
    files: [
      file('/var/lib/kubelet/config/kubelet', JSON.stringify({ kubeReserved: { memory: '1Gi' } })),
      {
        path: '/opt/bin/kubelet',
        permissions: 0o755,
        content: { imageRef: { image: `kubelet:${kubelet}`, filePathInImage: 'kubelet' } },
      },
      ...Object.entries(files).map(([path, data]) => file(path, data)),
    ],
    units: [
      {
        name: 'kubelet.service',
        enable: true,
        content: '[Service]',
        filePaths: ['/var/lib/kubelet/config/kubelet', '/opt/bin/kubelet'],
      },
      ...units,
    ],
  },
  status: { inPlaceUpdates: { osUpdate: { command: '/opt/update-os', args: ['--to', os] } } },
});

/** What the node is to become, one config after the other. */
export const secrets = {
  first: nodeAgentSecretOf(
    configOf({ os: '1.0.0', kubelet: '1.31.1', files: { '/etc/old': 'old' } }),
  ),
  harmless: nodeAgentSecretOf(
    configOf({ os: '1.0.0', kubelet: '1.31.1', files: { '/etc/passing': 'passing' } }),
  ),
  wanted: nodeAgentSecretOf(
    configOf({
      os: '1.1.0',
      kubelet: '1.32.0',
      files: { '/etc/new': 'new' },
      caRotation: '2026-01-01T00:00:00Z',
      units: [
        {
          name: 'extra.service',
          content: '[Service]',
          enable: true,
          dropIns: [{ name: '10.conf', content: 'x' }],
        },
        { name: 'gardener-node-agent.service', content: '[Service]', enable: true },
      ],
    }),
  ),
} as const satisfies Readonly<Record<string, Secret>>;

export const osRelease = (version: string): string =>
  `NAME=Test\nPRETTY_NAME="Test Linux ${version}"\n`;

export const firstNode: Node = {
  metadata: { name: 'node-1', labels: { [marks.nodeAgentSecretName]: secretName } },
  spec: {},
  status: {},
};

/** The node, drained and told to begin; without the answer to an earlier order. */
export function ordered(
  node: Node | undefined,
  vocabulary: 'gep' | 'shipped',
  since: string,
): Node {
  const answers: ReadonlySet<string> = new Set([
    marks.updateResult,
    marks.updateFailed,
    marks.updateSuccessful,
  ]);
  const labels = Object.fromEntries(
    Object.entries(node?.metadata?.labels ?? {}).filter(([name]) => !answers.has(name)),
  );
  const claim = {
    [marks.target]: 'hash-2',
    [marks.selectedSince]: since,
    [marks.readyFor]: `hash-2@${since}`,
  };
  const isGep = vocabulary === 'gep';
  return {
    ...node,
    metadata: {
      ...node?.metadata,
      labels: {
        ...labels,
        [marks.candidate]: 'true',
        [marks.selected]: 'true',
        ...(isGep ? { [marks.readyForUpdate]: 'true' } : {}),
      },
      annotations: { ...node?.metadata?.annotations, ...claim },
    },
    spec: { unschedulable: true },
    status: isGep
      ? {}
      : { conditions: [{ type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' }] },
  };
}

/** Runs agents, each started anew when the one before it ends, until one has nothing to do. */
export async function superviseUntilIdle(memory: MemoryNode): Promise<void> {
  for (let starts = 0; starts < 10; starts += 1) {
    const stopping = new AbortController();
    const { clock } = memory.ports;
    let pauses = 0;
    const sleep = async (milliseconds: number, signal: AbortSignal): Promise<void> => {
      pauses += 1;
      if (pauses > 5000) {
        throw new Error(`the agent comes to no end; it says: ${memory.log.at(-1)}`);
      }
      if (milliseconds === defaultTimeouts.resync) stopping.abort();
      else await clock.sleep(milliseconds, signal);
    };
    const ports = { ...memory.ports, clock: { ...clock, sleep } };
    if (
      (await runNodeAgent({ nodeName: 'node-1', ports, signal: stopping.signal })) === 'stopped'
    ) {
      return;
    }
  }
  throw new Error('the agent restarts for ever');
}
