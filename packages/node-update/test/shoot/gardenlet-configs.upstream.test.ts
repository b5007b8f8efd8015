import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { marks, type OperatingSystemConfig, type Secret } from '@gardener-inplace/api';
import { parse } from 'yaml';
import { paths } from '../../src/paths.js';
import { annotationsOf, config, makeReady, osRelease, secretName } from '../fixture.js';
import { agentKubeconfig, binary, installed, name, unitFile } from './installed-agent.js';
import { newNode, settle, textOf, updateCommand } from './shoot-node.js';

// `npm run check -- upstream` fills this folder and runs these tests.
const folder = join(process.env['UPSTREAM_FOLDER']!, 'gardenlet-secrets');

describe('the Secrets that gardenlet made', () => {
  it('are carried out whole, one after another', async () => {
    const files = { ...installed, ...agentKubeconfig, [paths.bootstrapToken]: 'token' };
    const memory = newNode(config(), {
      files,
      osRelease: osRelease('1443.8.0'),
      command: updateCommand,
    });
    const drained: string[] = [];
    for (const [at, file] of readdirSync(folder).toSorted().entries()) {
      const secret = JSON.parse(readFileSync(join(folder, file), 'utf8')) as Secret;
      const { spec } = parse(
        Buffer.from(secret.data?.['osc.yaml'] ?? '', 'base64').toString(),
      ) as OperatingSystemConfig;
      memory.setSecret({ ...secret, metadata: { ...secret.metadata, name: secretName } });
      await settle(memory);
      if (annotationsOf(memory)[marks.heldBack] !== undefined) {
        drained.push(file);
        makeReady(memory, `2026-02-0${at}T00:00:00Z`);
        await settle(memory);
      }
      expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(
        secret.metadata?.annotations?.[marks.secretChecksum],
      );
      for (const {
        path,
        permissions,
        content: { inline, imageRef },
      } of (spec.files ?? []).filter((entry) => entry.path !== binary)) {
        const data =
          inline &&
          Buffer.from(inline.data, inline.encoding === 'b64' ? 'base64' : 'utf8').toString();
        expect(memory.files.get(path)).toEqual({
          content: data ?? `${imageRef?.image}:${imageRef?.filePathInImage}`,
          mode: permissions,
        });
      }
      for (const unit of (spec.units ?? []).filter((entry) => entry.name !== name)) {
        expect(textOf(memory, `${paths.units}/${unit.name}`)).toBe(unit.content);
        expect(memory.jobs).toContain(`restart ${unit.name}`);
      }
      expect(textOf(memory, '/etc/containerd/config.toml')).toContain(
        `"${spec.criConfig?.containerd?.sandboxImage}"`,
      );
      expect([textOf(memory, binary), textOf(memory, unitFile) ?? 'ours']).toEqual([
        'ours',
        'ours',
      ]);
    }
    expect(drained).toEqual(['3-reserved.json', '4-minor-and-os.json', '5-ca.json']);
  });
});
