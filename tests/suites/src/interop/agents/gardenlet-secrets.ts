import { createAuthority } from '@gardener-inplace-tests/cluster/control-plane';
import { makeGardenletSecrets } from '@gardener-inplace-tests/oracle/gardenlet-secrets';
import { inPlaceSpecOf, type OperatingSystemConfig } from '@gardener-inplace/api';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { parse } from 'yaml';
import { base64, fromBase64 } from '../test-node/cluster.js';
import type { Step } from '../test-node/steps.js';
import { poolSecret } from '../test-node/test-node.js';

/**
 * Fills in the placeholders of a config: the CA bundles, and the API server, so that no other host
 * is contacted. The rest of the text stays as gardenlet wrote it.
 */
export function fillIn(
  config: string,
  server: string,
  bundles: ReadonlyMap<string, string>,
): string {
  const filled = (text: string): string =>
    bundles.get(text) ?? text.replace(/^( +server:) https?:\S+$/m, `$1 ${server}`);
  return config.replaceAll(/(?<=data: )\S+(?=\s+encoding: b64)/g, (data) =>
    base64(filled(fromBase64(data))),
  );
}

/**
 * Five consecutive Secrets of one pool, which gardenlet's own code makes.
 * @param seed the file of the program `seed`
 */
export async function gardenletSteps(seed: string): Promise<readonly Step[]> {
  const next = await createAuthority();
  return makeGardenletSecrets(seed).map(({ name, needsDrain, secret }) => {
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
