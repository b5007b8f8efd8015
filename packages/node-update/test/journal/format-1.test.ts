import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { createMemoryNode, type Journal } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import {
  checksumOf,
  config,
  labelsOf,
  osRelease,
  readyNode,
  runUntilIdle,
  secretOf,
  textFile,
} from '../fixture.js';

interface Line {
  readonly title: string;
  /** What the machine runs when the agent opens the journal. */
  readonly os: string;
  readonly boot: string;
  readonly result: string;
  readonly journal: Journal;
}

/** Journals of format 1, as an agent wrote them on its way from the one config to the other. */
const lines = readFileSync(join(import.meta.dirname, 'format-1.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Line);

const before = config({ files: [textFile('/etc/old', 'old')] });
const after = config({
  kubelet: '1.32.0',
  os: '1.1.0',
  policy: 'static',
  caRotation: '2026-01-01T00:00:00Z',
  files: [textFile('/etc/new', 'new')],
  units: [
    {
      name: 'extra.service',
      content: '[Service]',
      enable: true,
      dropIns: [{ name: '10.conf', content: 'x' }],
    },
    { name: 'gardener-node-agent.service', content: '[Service]', enable: true },
  ],
});
const textOf = (osc: typeof before): string =>
  Buffer.from(secretOf(osc).data?.['osc.yaml'] ?? '', 'base64').toString();
const kubeconfig = '{"clusters":[{"name":"c","cluster":{"server":"https://api"}}]}';

describe('a journal of format 1', () => {
  it.each(lines)('$title is gone on with: $result', async ({ os, boot, result, journal }) => {
    const memory = createMemoryNode({
      node: readyNode(),
      secrets: [secretOf(after)],
      osRelease: osRelease(os),
      bootID: boot,
      files: {
        [paths.journal]: JSON.stringify(journal),
        [paths.inProgress]: textOf(after),
        [paths.lastApplied]: textOf(journal.applied === checksumOf(before) ? before : after),
        '/var/lib/gardener-node-agent/credentials/kubeconfig': kubeconfig,
        '/var/lib/kubelet/kubeconfig-real': kubeconfig,
        '/var/lib/kubelet/pki/kubelet-client-current.pem': 'certificate',
      },
      command: (_, node) => {
        node.setOsRelease(osRelease('1.1.0'));
        node.reboot('boot-2');
        return { exitCode: 0, output: '' };
      },
    });
    expect(journal.run?.checksum).toBe(checksumOf(after));
    for (let starts = 0; (await runUntilIdle(memory)) === 'restart'; starts += 1) {
      expect(starts).toBeLessThan(4);
    }
    expect(labelsOf(memory)[marks.updateResult]).toBe(result);
    expect(memory.commands).toHaveLength(os === '1.0.0' && result === 'successful' ? 1 : 0);
  });
});
