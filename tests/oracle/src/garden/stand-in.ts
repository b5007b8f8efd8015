import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { runProgram } from '../harness/go-program.js';
import type { Envelope } from '../harness/trial.js';

type Reply = readonly [code: number, body: unknown];

const failure = (code: number, reason: string, message = reason): Reply => [
  code,
  { kind: 'Status', code, reason, message },
];

/**
 * What Gardener's own defaulting, admission and validation answer to a creation or, with `old`, an
 * update.
 */
export function askGardener(
  program: string,
  request: { old: Shoot | undefined; shoot: unknown; cloudProfile: CloudProfile },
): Reply {
  const line = runProgram(program, `${JSON.stringify({ request: { ...request, gate: true } })}\n`);
  const { answer, unreadable, panic } = JSON.parse(line) as Envelope<{
    shoot?: Shoot;
    status?: { code: number };
  }>;
  if (answer === undefined) {
    return panic === undefined
      ? failure(400, 'BadRequest', unreadable)
      : failure(500, 'InternalError', panic);
  }
  return answer.status
    ? [answer.status.code, { kind: 'Status', ...answer.status }]
    : [200, answer.shoot];
}

/**
 * Serves one CloudProfile and at most one Shoot on loopback while `work` runs. It accepts only dry
 * runs.
 */
export async function withStandIn<T>(
  program: string,
  { old, cloudProfile }: { readonly old: Shoot | undefined; readonly cloudProfile: CloudProfile },
  work: (url: string) => Promise<T>,
): Promise<T> {
  const reply = (method: string, url: string, body: string): Reply => {
    if (url.includes('/cloudprofiles/')) return [200, cloudProfile];
    if (method === 'GET') return old ? [200, old] : failure(404, 'NotFound');
    if (method !== (old ? 'PUT' : 'POST') || !url.includes('dryRun=All')) {
      return failure(405, 'MethodNotAllowed');
    }
    return askGardener(program, { old, shoot: JSON.parse(body), cloudProfile });
  };
  const server = createServer((request, response) => {
    void text(request).then((sent) => {
      const [code, body] = reply(request.method ?? '', request.url ?? '', sent);
      response.writeHead(code, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    return await work(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  } finally {
    server.close().closeAllConnections();
  }
}
