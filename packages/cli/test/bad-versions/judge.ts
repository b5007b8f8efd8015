import type { Pod } from '@gardener-inplace/api';
import type { HostFacts } from '@gardener-inplace/simulation';
import type { RequestFacts, WriteRecord } from '@gardener-inplace/test-cluster';
import { appOf, minute, newImage, soakMinutes, type Story } from './story.js';

/**
 * Judges a rollout by its writes and by what really happens on the hosts. It uses nothing of the
 * planners, not even their constants.
 */
export interface Judge {
  /** What happened, in order. */
  readonly log: readonly string[];
  /** The first property that was broken. */
  readonly violation: string | undefined;
  /** Nodes that were selected or cordoned, in order. */
  readonly started: readonly string[];
  note(text: string): void;
  seeRequest(request: RequestFacts): void;
  seeWrite(write: WriteRecord): void;
  seeHost(node: string, facts: HostFacts): void;
  seeHook(node: string, when: string): void;
  /** `isNew`: the last report was not one of success. */
  seeSuccess(isNew: boolean): void;
  /** Called last in the story of a bad version. */
  seeEnd(): void;
  /** The InPlacePool has got other commands, or was created again. */
  seeEdit(kind: 'add a flag' | 'delete the pool', hasNode: (node: string) => boolean): void;
  /** Whether a node was started, for the first time, after this minute. */
  hasStartedAfter(minutes: number): boolean;
  /** The node was removed on purpose or set aside, so the next one is a canary again. */
  ignoreNode(node: string): void;
  /**
   * For how many minutes the node's host has been down or has shown the fault. Undefined if it is
   * healthy.
   */
  unhealthyFor(node: string): number | undefined;
  /** For how many minutes the node's host has run the new version. */
  updatedFor(node: string): number | undefined;
}

interface NodeMarks {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
  readonly spec?: { readonly unschedulable?: boolean };
}

interface Life {
  readonly bootID: string;
  /** When the host booted the new version. */
  readonly bootedAt: number | undefined;
  readonly downSince: number | undefined;
  /** Its kubelet has run on the new version. */
  readonly hasRun: boolean;
}

/** The API server's `Date` header has whole seconds, and so have the steps of the virtual clock. */
const clockError = 5000;

/** A program that never becomes idle keeps virtual time from moving, so the test would hang. */
const mostRequestsAtOnce = 1000;

/** Until then a pod that is not ready may be starting, and holds no node back. */
const startupMinutes = 6;

const isTaken = (node: NodeMarks | undefined): boolean =>
  node?.spec?.unschedulable === true ||
  node?.metadata?.labels?.['node.machine.sapcloud.io/selected-for-update'] !== undefined;

/**
 * `elapsed` returns the true milliseconds since the pool was changed. `weDrain` is false if the
 * planner only selects nodes.
 */
export function createJudge(
  { version, showsAfter, asksAt }: Story,
  weDrain: boolean,
  elapsed: () => number,
): Judge {
  const log: string[] = [];
  const started: string[] = [];
  const ignored = new Set<string>();
  const lives = new Map<string, Life>();
  /** Nodes whose last hook was the one before them. */
  const announced = new Set<string>();
  const taken = new Set<string>();
  /** Nodes whose host has begun its update. */
  const installed = new Set<string>();
  /** When a pod of `web` first came to a host with the new version. */
  const landings = new Map<string, number>();
  /** Nodes that have registered again after their start. */
  const registered = new Set<string>();
  /**
   * Limit: the nodes that a deleted pool has updated count as old for the next pool, so their
   * faults can cause those of other nodes to be ignored.
   */
  let isForgotten = false;
  /**
   * Limit: mere unreadiness counts against the number of ready pods, which is noted only when a
   * node with one of them is started.
   */
  let countedAt = version.isMerelyUnready ? Infinity : 0;
  let lastStart = -Infinity;
  let hasFlag = false;
  let violation: string | undefined;
  let hasSoaked = false;
  let burst = { at: 0, requests: 0 };

  const note = (text: string): void => {
    log.push(`${(elapsed() / minute).toFixed(1).padStart(6)}  ${text}`);
  };
  const fail = (text: string): void => {
    if (isForgotten && version.isBad) return;
    if (violation === undefined) note(`VIOLATION: ${text}`);
    violation ??= text;
  };
  const isProven = (): boolean => {
    const soaked = ({ bootedAt = Infinity, downSince = elapsed() }: Life) =>
      downSince - bootedAt >= soakMinutes * minute - clockError;
    hasSoaked ||=
      (!version.isBad || version.needsLoad === true) && [...lives.values()].some(soaked);
    return hasSoaked;
  };
  const demandProof = (what: string, earlier: readonly string[]): void => {
    if (violation !== undefined || isProven() || earlier.every((node) => ignored.has(node))) return;
    fail(
      `${what} ${version.isBad && !version.needsLoad ? 'with a bad version' : 'before any node had passed the soak'}`,
    );
  };
  const faultyFrom = (node: string): number => {
    const shows = version.isBad
      ? (lives.get(node)?.bootedAt ?? Infinity) + showsAfter * minute
      : Infinity;
    return version.needsLoad ? Math.max(shows, landings.get(node) ?? Infinity, countedAt) : shows;
  };
  const counted = (nodes: Iterable<string>): readonly string[] =>
    [...nodes].filter((node) => !ignored.has(node));
  /**
   * Limit: nothing can be known of an application's fault until one of its pods has landed on an
   * updated node.
   */
  const hasApplicationFailed = (minutes = 0): boolean =>
    counted(landings.keys()).some((node) => faultyFrom(node) + minutes * minute < elapsed());

  /**
   * Limits: a planner that only selects cannot keep a drained node from its update, so it loses a
   * second one. And only the first drain after the soak is a trial. If that moves no pod of the
   * application to the canary, nodes that are under way by then go on.
   */
  let isTried = false;
  const seeInstall = (node: string): void => {
    installed.add(node);
    const count = counted(installed).length;
    if (count === 2) isTried = hasApplicationFailed();
    if (isTried && count > (weDrain ? 1 : 2)) {
      fail(`${node} was updated although an application had failed on the canary`);
    }
  };
  const seePod = (before: Pod | undefined, after: Pod | undefined): void => {
    const node = after?.spec?.nodeName;
    if (
      appOf(after) === 'web' &&
      after?.metadata?.deletionTimestamp !== undefined &&
      taken.has(node ?? '')
    ) {
      countedAt = Math.min(countedAt, elapsed());
    }
    if (
      node === undefined ||
      before?.spec?.nodeName !== undefined ||
      after?.metadata?.ownerReferences?.[0]?.kind === 'DaemonSet'
    ) {
      return;
    }
    note(`a pod of ${appOf(after)} lands on ${node}`);
    if (
      version.needsLoad &&
      appOf(after) === 'web' &&
      lives.get(node)?.bootedAt !== undefined &&
      !landings.has(node)
    ) {
      landings.set(node, elapsed());
    }
  };

  return {
    log,
    started,
    get violation() {
      return violation;
    },
    note,
    seeRequest: (request) => {
      burst = { at: elapsed(), requests: burst.at === elapsed() ? burst.requests + 1 : 1 };
      if (burst.requests > mostRequestsAtOnce) {
        violation ??= `a hot loop sent ${mostRequestsAtOnce} requests, then ${JSON.stringify(request)}`;
      }
    },
    seeWrite: ({ resource, name, before, after }) => {
      if (resource.kind === 'Pod') seePod(before as Pod | undefined, after as Pod | undefined);
      if (resource.kind !== 'Node') return;
      if (before === undefined || after === undefined) {
        note(`Node ${name} ${after ? 'registers' : 'is deleted'}`);
      }
      if (before === undefined && started.includes(name)) {
        registered.add(name);
        // Limit: only its Node shows that a host was updated in an earlier round, or with other
        // commands.
        if (hasFlag || (version.needsLoad && asksAt.length > 0)) ignored.add(name);
      }
      taken[isTaken(after) ? 'add' : 'delete'](name);
      if (after !== undefined && isTaken(before) && !isTaken(after)) {
        note(`${name} is released`);
        const { downSince, hasRun } = lives.get(name) ?? {};
        if (downSince !== undefined && !hasRun && !ignored.has(name)) {
          fail(`${name} was released before its kubelet was back`);
        }
      }
      if (!isTaken(after) || isTaken(before)) return;
      note(`${name} is started`);
      if (!installed.has(name) && hasApplicationFailed(startupMinutes)) {
        fail(`${name} was started while an application was failing`);
      }
      if (started.includes(name)) return;
      demandProof('a second node was started', started);
      if (version.check && !announced.has(name)) {
        violation ??= `${name} was started without its hook`;
      }
      started.push(name);
      lastStart = elapsed();
    },
    seeHost: (node, { isUp, bootID, osImage }) => {
      isProven();
      const last = lives.get(node);
      const hasBooted = osImage === newImage && bootID !== last?.bootID;
      const downSince = isUp ? undefined : (last?.downSince ?? elapsed());
      const hasRun = last?.hasRun === true || (isUp && osImage === newImage);
      const earlierBoot = osImage === newImage ? last?.bootedAt : undefined;
      const bootedAt = hasBooted ? elapsed() : earlierBoot;
      lives.set(node, { hasRun, bootID, bootedAt, downSince });
      if (!isUp) note(`host ${node} is down`);
      else if (hasBooted) note(`host ${node} is up`);
      else note(`host ${node} shows the version's effect`);
      if (!isUp && started.includes(node) && !installed.has(node)) seeInstall(node);
    },
    seeHook: (node, when) => {
      note(`hook ${when} ${node}`);
      announced[when === 'before' ? 'add' : 'delete'](node);
    },
    seeEnd: () => {
      const [kept] = counted(taken).filter((node) => !installed.has(node));
      if (weDrain && kept !== undefined && hasApplicationFailed(35)) {
        fail(`${kept} was drained and not given back`);
      }
    },
    seeEdit: (kind, hasNode) => {
      // Limit: other commands are another version, with a canary of its own. Only a node that has
      // the version, and the Node that it had, or none, holds it back. Limit: baselines and soaks
      // are deleted with their pool. Only a node that has not come back from its update holds the
      // new one back.
      const holdsBack = (node: string): boolean =>
        kind === 'add a flag'
          ? !registered.has(node) && installed.has(node)
          : hasNode(node) &&
            taken.has(node) &&
            showsAfter === 0 &&
            (version.stopsKubelet === true || version.facts.isUp === false);
      hasFlag ||= kind === 'add a flag';
      for (const node of started) if (!holdsBack(node)) ignored.add(node);
      isForgotten ||=
        kind === 'delete the pool' &&
        [...installed].some((node) => ignored.has(node) && hasNode(node));
      // Limit: the hooks that were still due are deleted with it too.
      if (kind === 'delete the pool') announced.clear();
    },
    hasStartedAfter: (minutes) => lastStart > minutes * minute,
    seeSuccess: (isNew) => {
      if (isNew && hasApplicationFailed()) {
        fail('success was reported while an application was failing');
      }
      demandProof('success was reported', started);
      if (announced.size > 0) {
        violation ??= `success was reported before the hook after ${[...announced].join(', ')}`;
      }
    },
    updatedFor: (node) => {
      const { bootedAt } = lives.get(node) ?? {};
      return bootedAt === undefined ? undefined : (elapsed() - bootedAt) / minute;
    },
    ignoreNode: (node) => {
      ignored.add(node);
    },
    unhealthyFor: (node) => {
      const since = lives.get(node)?.downSince ?? faultyFrom(node);
      return since <= elapsed() ? (elapsed() - since) / minute : undefined;
    },
  };
}
