import { clientError, isKubeError } from './error.js';
import type { KubeClient, KubeObject, ListOptions, ListResult, Resource } from './port.js';

/** Whether the resourceVersion or the continue token has expired. */
export const isExpired = (error: unknown): boolean =>
  isKubeError(error) &&
  (error.code === 410 || error.reason === 'Expired' || error.reason === 'Gone');

/** Which objects `listAll` returns, and the size of its pages. */
export interface ListAllOptions<T> extends Omit<ListOptions, 'continue'> {
  /**
   * Applied to the objects of each page as it arrives, so that dropped fields never accumulate in
   * memory.
   */
  readonly transform?: ((object: T) => T) | undefined;
}

const anyVersion = { resourceVersion: undefined, resourceVersionMatch: undefined };

/**
 * Lists all objects in pages of `limit` (default: 500). `resourceVersion` and its match apply to
 * the first page only.
 *
 * A list that outlasts its continue token (about five minutes) goes on with the token that the
 * server offers. Later pages are then newer than the returned `resourceVersion`, and none is older.
 * If the server offers no token, one unpaged list replaces the pages read so far.
 *
 * @throws KubeError if a request fails, or with the reason `ClientResponse` if the server repeats a
 *   continue token.
 * @example
 * const { items } = await listAll(client, resources.pods, {
 *   fieldSelector: 'spec.nodeName=worker-1',
 * });
 */
export const listAll = async <T extends KubeObject>(
  client: Pick<KubeClient, 'list'>,
  resource: Resource,
  { limit = 500, transform = (object) => object, ...options }: ListAllOptions<T> = {},
): Promise<Omit<ListResult<T>, 'continue'>> => {
  const items: T[] = [];
  let firstVersion: string | undefined;
  try {
    for await (const page of readPages((request) => client.list<T>(resource, request), resource, {
      ...options,
      limit,
    })) {
      firstVersion ??= page.resourceVersion;
      for (const item of page.items) items.push(transform(item));
    }
    return { items, resourceVersion: firstVersion ?? '' };
  } catch (error) {
    if (firstVersion === undefined || !isExpired(error)) throw error;
    const { items: all, resourceVersion } = await client.list<T>(resource, {
      ...options,
      ...anyVersion,
    });
    return { items: all.map(transform), resourceVersion };
  }
};

/**
 * The pages of one list. An expired token is replaced by the one that the server offers (apiserver,
 * storage/etcd3/errors.go).
 */
export async function* readPages<T extends KubeObject>(
  read: (request: ListOptions) => Promise<ListResult<T>>,
  { plural }: Resource,
  first: ListOptions,
): AsyncGenerator<ListResult<T>> {
  const used = new Set<string>();
  const readFrom = async (token: string): Promise<ListResult<T>> => {
    if (used.has(token)) {
      throw clientError('ClientResponse', `the list of ${plural} repeats a continue token`);
    }
    used.add(token);
    return read({ ...first, ...anyVersion, continue: token });
  };
  let page = await read(first);
  yield page;
  while (page.continue !== undefined) {
    page = await readFrom(page.continue).catch((error: unknown) => {
      if (isKubeError(error) && isExpired(error) && error.continue !== undefined) {
        return readFrom(error.continue);
      }
      throw error;
    });
    yield page;
  }
}
