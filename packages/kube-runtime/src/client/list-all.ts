import { isKubeError, KubeError } from './error.js';
import type { KubeClient, KubeObject, ListOptions, ListResult, Resource } from './port.js';

/** Whether the resourceVersion or the continue token has expired. */
export const isExpired = (error: unknown): boolean =>
  isKubeError(error) && (error.code === 410 || error.reason === 'Expired' || error.reason === 'Gone');

/** Which objects `listAll` returns, and the size of its pages. */
export interface ListAllOptions<T> extends Omit<ListOptions, 'continue'> {
  /** Applied to the objects of each page as it arrives, so that dropped fields never accumulate in memory. */
  readonly transform?: ((object: T) => T) | undefined;
}

const anyVersion = { resourceVersion: undefined, resourceVersionMatch: undefined };

/**
 * Lists all objects in pages of `limit` (default: 500). The result is always one consistent state: if a continue token expires, a single
 * unpaged list replaces the pages read so far. `resourceVersion` and its match apply to the first page only.
 *
 * @throws KubeError if a request fails, or with the reason `ClientResponse` if the server repeats a continue token.
 * @example
 * const { items } = await listAll(client, pods, { fieldSelector: 'spec.nodeName=worker-1' });
 */
export const listAll = async <T extends KubeObject>(
  client: Pick<KubeClient, 'list'>,
  resource: Resource,
  options: ListAllOptions<T> = {},
): Promise<Omit<ListResult<T>, 'continue'>> => listPages(client, resource, options, 'listUnpaged');

/** {@link listAll} with a choice of what to do when a continue token expires. */
export const listPages = async <T extends KubeObject>(
  client: Pick<KubeClient, 'list'>,
  resource: Resource,
  { limit = 500, transform = (object) => object, ...options }: ListAllOptions<T>,
  onExpiry: 'listUnpaged' | 'throw',
): Promise<Omit<ListResult<T>, 'continue'>> => {
  const items: T[] = [];
  const read = new Set<string>();
  let page = await client.list<T>(resource, { ...options, limit });
  for (;;) {
    for (const item of page.items) items.push(transform(item));
    if (page.continue === undefined) return { items, resourceVersion: page.resourceVersion };
    if (read.has(page.continue))
      throw new KubeError({ code: 0, reason: 'ClientResponse', message: `the list of ${resource.plural} repeats a continue token` });
    read.add(page.continue);
    try {
      page = await client.list<T>(resource, { ...options, ...anyVersion, limit, continue: page.continue });
    } catch (error) {
      if (onExpiry === 'throw' || !isExpired(error)) throw error;
      const { items: all, resourceVersion } = await client.list<T>(resource, { ...options, ...anyVersion });
      return { items: all.map(transform), resourceVersion };
    }
  }
};
