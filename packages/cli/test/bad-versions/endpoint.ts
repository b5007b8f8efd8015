import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { resources } from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { jest } from '@jest/globals';
import type { Judge } from './judge.js';
import type { Pool } from './pool.js';
import type { Story } from './story.js';

/** What a check and a hook of the policy call. */
export interface Endpoint {
  readonly policy: Pick<PoolPolicy, 'checks' | 'hooks'>;
  /** Resolves with whether the node passes. */
  check(node: string): Promise<boolean>;
  hook(node: string, when: string): void;
  stop(): void;
}

/**
 * The default timeout of a check. The controller's own runs in real time, so a request that hangs
 * is broken off after this instead.
 */
const hangMilliseconds = 10_000;

export async function startEndpoint(
  { version, showsAfter }: Story,
  { time, signal }: Pool,
  judge: Judge,
): Promise<Endpoint> {
  const answerOf = (node: string) => {
    const minutes = judge.updatedFor(node);
    return minutes === undefined ? 'passes' : version.check!(minutes, showsAfter);
  };
  const check = async (node: string, onHang?: () => void): Promise<boolean> => {
    const answer = answerOf(node);
    if (answer !== 'hangs') return answer === 'passes';
    onHang?.();
    await sleep(time.clock, hangMilliseconds, signal);
    return false;
  };

  /** For each request on its way, what lets virtual time go on. */
  const releases = new Map<string, () => void>();
  const server = http.createServer((request, response) => {
    const [, kind, node = '', when = ''] = request.url!.split('/');
    if (kind === 'hook') judge.seeHook(node, when);
    const passes =
      kind === 'hook' ? Promise.resolve(true) : check(node, releases.get(request.url!));
    void passes.then((isOk) => response.writeHead(isOk ? 200 : 503).end());
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const send = http.request;
  const spy = jest.spyOn(http, 'request').mockImplementation(((url: URL, ...rest: []) => {
    const request = send(url, ...rest);
    if (url.origin !== origin) return request;
    const ended = new Promise<void>((resolve) => {
      releases.set(url.pathname, resolve);
      request.on('close', resolve);
    });
    void time
      .observe({ get: () => ended } as unknown as KubeClient)
      .get(resources.nodes, { name: '' });
    return request;
  }) as never);

  return {
    policy: {
      checks: [{ name: 'fit', url: `${origin}/check/$(NODE)` }],
      hooks: (['before', 'after'] as const).map((when) => ({
        name: when,
        when,
        url: `${origin}/hook/$(NODE)/${when}`,
      })),
    },
    check,
    hook: (node, when) => judge.seeHook(node, when),
    stop() {
      spy.mockRestore();
      server.close().closeAllConnections();
    },
  };
}
