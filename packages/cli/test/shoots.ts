import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { type Outcome, runCommand } from './run-command.js';

const apiVersion = 'core.gardener.cloud/v1beta1';
const inPlaceUpdates = { supported: true, minVersionForUpdate: '1.0.0' };

export const profile = (name = 'metal') => ({
  apiVersion,
  kind: 'CloudProfile',
  metadata: { name },
  spec: {
    type: 'metal',
    kubernetes: { versions: [{ version: '1.33.4' }, { version: '1.34.2' }] },
    machineImages: [
      {
        name: 'os',
        versions: [
          { version: '9.0.0', inPlaceUpdates, expirationDate: '2026-01-01T00:00:00Z' },
          { version: '10.1.0', inPlaceUpdates },
          { version: '11.0.0', inPlaceUpdates },
        ],
      },
    ],
  },
});

export const onImage = (version: string) => ({
  machine: { type: 'large', image: { name: 'os', version } },
});

/** A manifest with one in-place pool, on Kubernetes 1.33.4 and image 10.1.0. */
export const shoot = (spec: object = {}, pool: object = {}) => ({
  apiVersion,
  kind: 'Shoot',
  metadata: { name: 'shop', namespace: 'garden-dev' },
  spec: {
    cloudProfile: { name: 'metal' },
    region: 'west',
    kubernetes: { version: '1.33.4' },
    provider: {
      type: 'metal',
      workers: [
        {
          name: 'a',
          minimum: 2,
          maximum: 2,
          updateStrategy: 'AutoInPlaceUpdate',
          ...onImage('10.1.0'),
          ...pool,
        },
      ],
    },
    ...spec,
  },
});

/**
 * Runs a command line; each list of objects in it becomes a YAML file, which `{ folder }` puts in a
 * folder of its own.
 */
export async function withFiles(
  ...words: readonly (string | readonly object[] | { folder: readonly object[] })[]
): Promise<Outcome> {
  const folder = await mkdtemp(join(tmpdir(), 'cli-shoots-'));
  try {
    const written = words.map(async (word, index) => {
      if (typeof word === 'string') return word;
      const path = join(folder, 'folder' in word ? `${index}` : `${index}.yaml`);
      if ('folder' in word) await mkdir(path);
      const file = 'folder' in word ? join(path, 'all.yaml') : path;
      const objects = 'folder' in word ? word.folder : word;
      await writeFile(file, objects.map((object) => stringify(object)).join('---\n'));
      return path;
    });
    return await runCommand(await Promise.all(written));
  } finally {
    await rm(folder, { recursive: true });
  }
}
