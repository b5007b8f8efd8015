import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createAuthority } from '@gardener-inplace-tests/cluster/control-plane';
import { Unavailable } from '../../checks/check.js';
import { inPlaceSpecOf, type OperatingSystemConfig, type Secret } from '@gardener-inplace/api';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool/gardenlet';
import { parse } from 'yaml';
import { agentConfigFile } from '../programs/original-agent.js';
import { base64, fromBase64 } from '../test-node/cluster.js';
import type { Step } from '../test-node/steps.js';
import { poolSecret } from '../test-node/test-node.js';

const beside = fileURLToPath(new URL('../../../../../../shared/data/upstream', import.meta.url));

const recorded = [
  { name: '1-first', needsDrain: false },
  { name: '2-patch-version', needsDrain: false },
  { name: '3-reserved', needsDrain: true },
  { name: '4-minor-and-os', needsDrain: true },
  { name: '5-ca', needsDrain: true },
];

/**
 * Fills in the placeholders of a recorded config: the API server, so that no other host is
 * contacted, the CA bundles, and the Gardener version in the name of the agent's settings. The rest
 * of the text stays as gardenlet wrote it.
 */
export function fillIn(
  config: string,
  server: string,
  bundles: ReadonlyMap<string, string>,
): string {
  const filled = (text: string): string =>
    bundles.get(text) ?? text.replace(/^( +server:) https?:\S+$/m, `$1 ${server}`);
  return config
    .replaceAll(/\/var\/lib\/gardener-node-agent\/config-\S+\.yaml/g, agentConfigFile)
    .replaceAll(/(?<=data: )\S+(?=\s+encoding: b64)/g, (data) => base64(filled(fromBase64(data))));
}

/**
 * Five consecutive Secrets of one pool that gardenlet's own code produced. They are not part of
 * this repository.
 * @throws Unavailable if they are missing
 */
export async function gardenletSteps(
  upstream = process.env['GARDENER_INPLACE_UPSTREAM'] ?? beside,
): Promise<readonly Step[]> {
  const folder = join(upstream, 'gardenlet-secrets');
  if (!existsSync(folder)) {
    throw new Unavailable(`${folder} does not exist; set GARDENER_INPLACE_UPSTREAM`);
  }
  const next = await createAuthority();
  return recorded.map(({ name, needsDrain }) => {
    const secret = JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8')) as Secret;
    const prepare: Step['prepare'] = async ({ cluster: { controlPlane, authority }, disk }) => {
      const bundles = new Map([
        ['CA 1', authority],
        ['CA 2', `${authority}\n${next.certificate}`],
      ]);
      const text = fillIn(fromBase64(secret.data?.['osc.yaml']), controlPlane.url, bundles);
      const config = parse(text) as OperatingSystemConfig;
      for (const program of ['kubelet', 'gardener-node-agent']) {
        disk.write(`/images/${program}`, inPlaceSpecOf(config).value?.kubelet ?? '');
      }
      return nodeAgentSecretOf(config, { name: poolSecret, pool: 'pool', text });
    };
    return { name, needsDrain, prepare };
  });
}
