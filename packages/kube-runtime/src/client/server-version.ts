import { isKubeError } from './error.js';
import type { CallOptions, KubeClient } from './port.js';

/**
 * The version of the API server that answers, such as `v1.34.3+k3s1`. Undefined if the client
 * cannot ask, the request fails, or the answer has no version. Behind a load balancer, another
 * server may have another version.
 */
export async function readServerVersion(
  client: Pick<KubeClient, 'version'>,
  options?: CallOptions,
): Promise<string | undefined> {
  try {
    const { gitVersion } = (await client.version?.(options)) ?? {};
    return typeof gitVersion === 'string' && gitVersion !== '' ? gitVersion : undefined;
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return undefined;
  }
}
