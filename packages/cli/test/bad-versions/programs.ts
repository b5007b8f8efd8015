import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { runInPlacePools, runPoolController } from '@gardener-inplace/controller';
import {
  type Clock,
  createInformer,
  createKubeClient,
  createServerClock,
  isKubeError,
  type KubeClient,
  KubeError,
  type KubeObject,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import {
  type Call,
  type CallAnswer,
  type ConductorPlan,
  type Heartbeats,
  observeLeases,
  planConductor,
  type PoolPolicy,
  type Write,
} from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Endpoint } from './endpoint.js';
import { ahead, namespace, type Pool, poolName } from './pool.js';
import { minute } from './story.js';

/** One process of a program. It ends when the signal aborts, or with a KubeError. */
export type Program = (client: KubeClient, clock: Clock, signal: AbortSignal) => Promise<void>;

/** What can happen to a running program. Times are in minutes. */
export interface ProgramFaults {
  kill(afterWrites: number, minutes: number): void;
  cutOff(minutes: number, watchLag: number): void;
  setClock(minutesAhead: number): void;
}

/**
 * Keeps a program running on a machine with its own clock and its own connection to the API server.
 */
export function supervise(pool: Pool, program: Program, firstMinutesAhead: number): ProgramFaults {
  const { clock } = pool.time;
  let minutesAhead = firstMinutesAhead;
  let offlineUntil = 0;
  let silentUntil = 0;
  let writesLeft = Infinity;
  let downMinutes = 0;
  let life = new AbortController();
  pool.signal.addEventListener('abort', () => life.abort());

  const withFaults = (client: KubeClient, own: AbortController): KubeClient => {
    const read = async <T>(call: () => Promise<T>): Promise<T> => {
      if (!own.signal.aborted && clock.monotonic() >= offlineUntil) return call();
      throw new KubeError({
        code: 0,
        reason: 'ClientNetwork',
        message: 'the API server cannot be reached',
      });
    };
    const write = <T>(call: () => Promise<T>): Promise<T> =>
      read(() =>
        call().finally(() => {
          writesLeft -= 1;
          if (writesLeft <= 0) own.abort();
        }),
      );
    return {
      get: <T extends KubeObject>(...call: Parameters<KubeClient['get']>) =>
        read(() => client.get<T>(...call)),
      list: <T extends KubeObject>(...call: Parameters<KubeClient['list']>) =>
        read(() => client.list<T>(...call)),
      // Informers back off in real time, so a watch that broke would stay broken for an arbitrary
      // stretch of virtual time.
      async *watch<T extends KubeObject>(...call: Parameters<KubeClient['watch']>) {
        for await (const event of client.watch<T>(...call)) {
          while (clock.monotonic() < silentUntil && !own.signal.aborted) {
            await sleep(clock, silentUntil - clock.monotonic(), own.signal);
          }
          yield event;
        }
      },
      create: (...call) => write(() => client.create(...call)),
      replace: (...call) => write(() => client.replace(...call)),
      patch: <T extends KubeObject>(...call: Parameters<KubeClient['patch']>) =>
        write(() => client.patch<T>(...call)),
      delete: (...call) => write(() => client.delete(...call)),
      evict: (...call) => write(() => client.evict(...call)),
      bind: (...call) => write(() => client.bind(...call)),
    };
  };

  const run = async (): Promise<void> => {
    while (!pool.signal.aborted) {
      const serverClock = createServerClock(ahead(clock, () => minutesAhead));
      const connection = await createKubeClient({
        server: { url: pool.cluster.url },
        userAgent: 'program',
        onRequest: serverClock.observe,
      });
      try {
        await program(pool.time.observe(withFaults(connection, life)), serverClock, life.signal);
      } catch (error) {
        // A program that starts during an outage cannot fill its caches, and exits.
        if (!isKubeError(error) && !isKubeError((error as Error).cause)) throw error;
      } finally {
        await connection.close();
      }
      const pause = life.signal.aborted ? downMinutes * minute : minute;
      life = new AbortController();
      writesLeft = Infinity;
      await sleep(clock, pause + 1000, pool.signal);
    }
  };
  pool.waitFor(run());
  return {
    kill: (afterWrites, minutes) => {
      writesLeft = afterWrites;
      downMinutes = minutes;
      if (afterWrites === 0) life.abort();
    },
    cutOff: (minutes, watchLag) => {
      offlineUntil = Math.max(offlineUntil, clock.monotonic() + minutes * minute);
      silentUntil = Math.max(silentUntil, offlineUntil + watchLag * minute);
    },
    setClock: (minutes) => {
      minutesAhead = minutes;
    },
  };
}

export const controller =
  (policy: PoolPolicy): Program =>
  (control, clock, signal) =>
    runPoolController(
      { control, namespace, log: silentLogger, clock, policy, rivalCheckMilliseconds: 10 * minute },
      signal,
      signal,
    );

export const inPlacePools: Program = (client, clock, signal) =>
  runInPlacePools({ client, namespace, log: silentLogger, clock }, signal, signal);

export async function send(client: KubeClient, write: Write): Promise<void> {
  if (write.verb === 'create') {
    await client.create(write.resource, write.body);
  } else if (write.verb === 'patch') {
    await client.patch(write.resource, write.object, { type: write.type, body: write.body });
  } else {
    throw new TypeError(`unexpected write: ${write.verb}`);
  }
}

export const readLease = (client: KubeClient): Promise<KubeObject | undefined> =>
  client.get(resources.leases, conductorLease(poolName)).catch((error: unknown) => {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  });

/**
 * The loop that `planConductor` asks of its callers, like that of `roll --follow`: pods come from a
 * cache unless a plan relies on them.
 */
export const conductor =
  (
    policy: PoolPolicy,
    endpoint: Endpoint | undefined,
    hasLeases: boolean,
    onPlan: (plan: ConductorPlan) => void,
  ): Program =>
  async (client, clock, signal) => {
    const liveNodes = async () => (await client.list<Node>(resources.nodes)).items;
    // Like `roll`, fail at once if the API server is unavailable at the start.
    await readLease(client);
    const nodes = createInformer<Node>(client, resources.nodes);
    const pods = createInformer<Pod>(client, resources.pods);
    let changed = new AbortController();
    const wake = (): void => changed.abort();
    signal.addEventListener('abort', wake);
    for (const informer of [nodes, pods]) {
      informer.onChange({ added: wake, updated: wake, deleted: wake });
    }
    const exiting = new AbortController();
    const watching = Promise.all(
      [nodes, pods].map((informer) => informer.start(AbortSignal.any([signal, exiting.signal]))),
    );
    // A first list that an outage has hit is retried in real time, while virtual time runs on. So
    // the program exits instead.
    if (
      !(await Promise.race([
        Promise.all([nodes.synced, pods.synced]),
        sleep(clock, minute, signal),
      ]))
    ) {
      exiting.abort();
      await watching;
      return;
    }

    let answers: Readonly<Record<string, CallAnswer>> = {};
    const answer = async ({
      id,
      kind,
      node,
      when,
    }: Call): Promise<readonly [string, CallAnswer]> => {
      if (kind === 'hook') endpoint!.hook(node, when);
      const isOk = kind === 'hook' || (await endpoint!.check(node));
      return [
        id,
        { isOk, detail: isOk ? 'passed' : 'failed', at: new Date(clock.now()).toISOString() },
      ];
    };
    let heartbeats: Heartbeats | undefined;
    const pass = async (isAfterGap: boolean): Promise<ConductorPlan> => {
      const lease = await readLease(client);
      const members = await liveNodes();
      if (hasLeases) {
        const { items } = await client.list(resources.leases, { namespace: 'kube-node-lease' });
        heartbeats = observeLeases(items, members, heartbeats, new Date(clock.now()));
      }
      const snapshot = {
        pool: poolName,
        lease,
        nodes: members,
        budgets: [],
        answers,
        heartbeats,
        ...(isAfterGap && { isAfterGap }),
      };
      const decide = (known: readonly Pod[]) =>
        planConductor({ ...snapshot, pods: known }, policy, new Date(clock.now()));
      let plan = decide(pods.list());
      const { reliesOn = [] } = plan;
      if (reliesOn.length > 0) {
        const isLive = ({ spec }: Pod): boolean => reliesOn.includes(spec?.nodeName ?? '');
        const live = await client.list<Pod>(resources.pods);
        plan = decide([...pods.list().filter((pod) => !isLive(pod)), ...live.items.filter(isLive)]);
      }
      for (const write of plan.writes) await send(client, write);
      return plan;
    };
    for (let isAfterGap = true; !signal.aborted;) {
      changed = new AbortController();
      let wait = hasLeases ? minute / 2 : minute;
      try {
        const plan = await pass(isAfterGap);
        isAfterGap = false;
        onPlan(plan);
        wait =
          plan.writes.length > 0
            ? 0
            : Math.min(wait, Date.parse(plan.requeueAt ?? '') - clock.now() || wait);
        const { calls = [] } = plan;
        if (calls.length > 0) {
          wait = calls.every(({ id }) => id in answers) ? Math.min(wait, 15_000) : 0;
        }
        if (!signal.aborted) answers = Object.fromEntries(await Promise.all(calls.map(answer)));
      } catch (error) {
        if (!isKubeError(error)) throw error;
        if (error.code === 0) isAfterGap = true;
        else wait = 0;
      }
      await sleep(clock, wait, changed.signal);
      await sleep(clock, 250, signal);
    }
    await watching;
  };
