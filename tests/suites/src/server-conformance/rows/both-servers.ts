import { expect } from '@jest/globals';
import { at } from '../session/json.js';
import { createKubectl } from '../session/kubectl.js';
import type { Server } from '../session/server.js';
import { httpTo, type Seen, Session } from '../session/session.js';
import { refusals } from './refusals.js';
import type { Row } from './row.js';

export interface BothServers {
  /**
   * Runs a row on both, and fails unless they answer alike. Rows have objects of their own, so
   * several may run at once.
   */
  compare(row: Row): Promise<void>;
  close(): Promise<void>;
}

/** Codes of HTTP from 400 on, and exit codes of kubectl that are not 0. */
const refusedIn = (exchanges: readonly Seen[]): readonly number[] =>
  exchanges.flatMap(({ what, answer }) => {
    const code = at(answer, 'code');
    return typeof code === 'number' && (code >= 400 || (what.startsWith('kubectl ') && code > 0))
      ? [code]
      : [];
  });

async function seenBy(session: Session, { run }: Row): Promise<readonly Seen[]> {
  try {
    await run(session);
    return session.seen;
  } catch (cause) {
    throw new Error(`the row failed on ${session.server.name}`, { cause });
  } finally {
    await session.cleanUp();
  }
}

/** In jest's report of a difference, "Expected" is the second server and "Received" the first. */
export async function connect(
  servers: readonly [mine: Server, real: Server],
  kubectlFile: string,
): Promise<BothServers> {
  const sides = await Promise.all(
    servers.map(async (server) => ({
      server,
      http: httpTo(server),
      kubectl: await createKubectl(kubectlFile, server.kubeconfig),
    })),
  );
  const run = Date.now().toString(36);
  let rows = 0;
  return {
    compare: async (row) => {
      const name = `conformance-${run}-${rows}`;
      rows += 1;
      const asked = sides.map(({ server, http, kubectl }) =>
        seenBy(new Session(server, http, name, kubectl.run), row),
      );
      // Each side cleans up, even if the other has failed.
      await Promise.allSettled(asked);
      const [mine, real = []] = await Promise.all(asked);
      // Requests name versions, which differ between servers. They only say where in the row an
      // answer belongs.
      expect(mine?.map((seen, index) => ({ ...seen, what: real[index]?.what }))).toEqual(real);
      const [refused, wanted] = [refusedIn(real), refusals[row.title] ?? []].map(
        (codes) => codes.join(', ') || 'nothing',
      );
      if (refused !== wanted) throw new Error(`both refuse ${refused}; refusals.ts says ${wanted}`);
    },
    close: async () => {
      for (const { http } of sides) http.close();
      await Promise.all(sides.map(({ kubectl }) => kubectl.end()));
    },
  };
}
