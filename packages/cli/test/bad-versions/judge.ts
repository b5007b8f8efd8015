import type { HostFacts } from '@gardener-inplace/simulation';
import type { RequestFacts, WriteRecord } from '@gardener-inplace/test-cluster';
import { minute, newImage, soakMinutes, type Story } from './story.js';

/** Judges a rollout by its writes and by what really happens on the hosts. It uses nothing of the planners, not even their constants. */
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
  seeSuccess(): void;
  /** The node was removed on purpose or set aside, so the next one is a canary again. */
  excuse(node: string): void;
  /** For how many minutes the node's host has been down or has shown the fault. Undefined if it is well. */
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
}

/** The API server's `Date` header has whole seconds, and so have the steps of the virtual clock. */
const clockError = 5000;

/** A program that never rests keeps virtual time from moving, so the test would hang. */
const mostRequestsAtOnce = 1000;

const isTaken = (node: NodeMarks | undefined): boolean =>
  node?.spec?.unschedulable === true || node?.metadata?.labels?.['node.machine.sapcloud.io/selected-for-update'] !== undefined;

/** `elapsed` returns the true milliseconds since the pool was changed. */
export function createJudge({ version, showsAfter }: Story, elapsed: () => number): Judge {
  const log: string[] = [];
  const started: string[] = [];
  const excused = new Set<string>();
  const lives = new Map<string, Life>();
  /** Nodes whose last hook was the one before them. */
  const announced = new Set<string>();
  let violation: string | undefined;
  let hasSoaked = false;
  let burst = { at: 0, requests: 0 };

  const note = (text: string): void => void log.push(`${(elapsed() / minute).toFixed(1).padStart(6)}  ${text}`);
  const isProven = (): boolean => {
    const soaked = ({ bootedAt = Infinity, downSince = elapsed() }: Life) => downSince - bootedAt >= soakMinutes * minute - clockError;
    return (hasSoaked ||= !version.isBad && [...lives.values()].some(soaked));
  };
  const demandProof = (what: string, earlier: readonly string[]): void => {
    if (violation !== undefined || isProven() || earlier.every((node) => excused.has(node))) return;
    violation = `${what} ${version.isBad ? 'with a bad version' : 'before any node had passed the soak'}`;
    note(`VIOLATION: ${violation}`);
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
      if (burst.requests > mostRequestsAtOnce)
        violation ??= `a hot loop sent ${mostRequestsAtOnce} requests, then ${JSON.stringify(request)}`;
    },
    seeWrite: ({ resource, name, before, after }) => {
      if (resource.kind !== 'Node') return;
      if (before === undefined || after === undefined) note(`Node ${name} ${after ? 'registers' : 'is deleted'}`);
      if (!isTaken(after) || isTaken(before)) return;
      note(`${name} is started`);
      if (started.includes(name)) return;
      demandProof('a second node was started', started);
      if (version.check && !announced.has(name)) violation ??= `${name} was started without its hook`;
      started.push(name);
    },
    seeHost: (node, { isUp, bootID, osImage }) => {
      isProven();
      const last = lives.get(node);
      const hasBooted = osImage === newImage && bootID !== last?.bootID;
      const downSince = isUp ? undefined : (last?.downSince ?? elapsed());
      lives.set(node, { bootID, bootedAt: hasBooted ? elapsed() : osImage === newImage ? last?.bootedAt : undefined, downSince });
      note(`host ${node} ${isUp ? (hasBooted ? 'is up' : `shows the version's effect`) : 'is down'}`);
    },
    seeHook: (node, when) => {
      note(`hook ${when} ${node}`);
      announced[when === 'before' ? 'add' : 'delete'](node);
    },
    seeSuccess: () => {
      demandProof('success was reported', started);
      if (announced.size > 0) violation ??= `success was reported before the hook after ${[...announced].join(', ')}`;
    },
    updatedFor: (node) => {
      const { bootedAt } = lives.get(node) ?? {};
      return bootedAt === undefined ? undefined : (elapsed() - bootedAt) / minute;
    },
    excuse: (node) => void excused.add(node),
    unhealthyFor: (node) => {
      const { bootedAt = Infinity, downSince } = lives.get(node) ?? {};
      const since = downSince ?? (version.isBad ? bootedAt + showsAfter * minute : Infinity);
      return since <= elapsed() ? (elapsed() - since) / minute : undefined;
    },
  };
}
