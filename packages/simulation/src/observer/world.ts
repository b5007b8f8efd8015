import { isRecord, parseJson } from '@gardener-inplace/api/internal';

/** One stored write, as in an audit log. */
export interface ObservedWrite {
  readonly verb: string;
  readonly resource: { readonly plural: string };
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly subresource?: string | undefined;
  readonly userAgent: string;
  readonly before?: object | undefined;
  readonly after?: object | undefined;
  /** RFC 3339. */
  readonly at: string;
}

/**
 * Objects as the observer reads them: only what it looks at, nothing shared with those it watches.
 */
export interface Observed {
  readonly metadata?: {
    readonly name?: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
    readonly ownerReferences?: readonly {
      readonly kind: string;
      readonly name: string;
      readonly uid: string;
      readonly controller?: boolean;
    }[];
  };
  readonly spec?: {
    readonly unschedulable?: boolean;
    readonly nodeName?: string;
    readonly paused?: boolean;
    readonly replicas?: number;
    readonly taints?: readonly {
      readonly key: string;
      readonly value?: string;
      readonly effect?: string;
    }[];
    /** Of a Machine. */
    readonly class?: { readonly name?: string };
    /** Of a MachineSet or MachineDeployment. */
    readonly template?: { readonly spec?: { readonly class?: { readonly name?: string } } };
    readonly containers?: readonly {
      readonly restartPolicyRules?: readonly { readonly action: string }[];
    }[];
    readonly initContainers?: readonly {
      readonly restartPolicyRules?: readonly { readonly action: string }[];
    }[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly declaredFeatures?: readonly string[];
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly reason?: string;
    }[];
  };
  /** Of an Event: what it speaks of. */
  readonly regarding?: { readonly kind?: string; readonly name?: string };
  /** The same, in the older API of Events. */
  readonly involvedObject?: { readonly kind?: string; readonly name?: string };
}

/** Everything written so far. */
export interface World {
  all(plural: string): readonly Observed[];
  get(plural: string, name: string): Observed | undefined;
}

/** A pool and the budget that the observer holds it to. */
export interface PoolExpectation {
  /** Label `worker.gardener.cloud/pool` of its nodes. */
  readonly name: string;
  /** Whether users or a conductor select its nodes. */
  readonly isManual: boolean;
  /** Nodes that may be unavailable at once; ignored for manual pools. */
  readonly budget: number;
}

/** One violation of an invariant. */
export interface Violation {
  /** Its number under "What always holds" in docs/architecture.md. */
  readonly invariant: number;
  readonly at: string;
  readonly object: string;
  readonly detail: string;
}

export const label = (object: Observed | undefined, key: string): string | undefined =>
  object?.metadata?.labels?.[key];
export const annotation = (object: Observed | undefined, key: string): string | undefined =>
  object?.metadata?.annotations?.[key];

const prefix = 'inplace.gardener.cloud';

/** A node that the orchestrator took into its hands: it carries a target. */
export const isTaken = (node: Observed | undefined): boolean =>
  annotation(node, `${prefix}/target`) !== undefined;
export const mayBegin = (node: Observed | undefined): boolean =>
  node?.status?.conditions?.some(
    ({ type, reason }) => type === 'InPlaceUpdate' && reason === 'ReadyForUpdate',
  ) === true || label(node, 'node.machine.sapcloud.io/ready-for-update') !== undefined;
export const poolOf = (object: Observed | undefined): string | undefined =>
  label(object, 'worker.gardener.cloud/pool');

export const softTaintKey = 'deployment.machine.sapcloud.io/prefer-no-schedule';
export const hasSoftTaint = (node: Observed | undefined): boolean =>
  node?.spec?.taints?.some(
    ({ key, effect }) => key === softTaintKey && effect === 'PreferNoSchedule',
  ) === true;

export interface ObservedAttempt {
  readonly target?: string;
  readonly started?: string;
  readonly ended?: string;
}

/** The set or deployment that controls an object. */
export const ownerOf = (object: Observed | undefined): string | undefined =>
  object?.metadata?.ownerReferences?.find(({ controller }) => controller === true)?.uid;

/** What a node was taken for, and when. */
export function claimOf(
  node: Observed | undefined,
): { readonly target: string; readonly since: string } | undefined {
  const target = annotation(node, `${prefix}/target`);
  const since = annotation(node, `${prefix}/selected-since`);
  return target === undefined ? undefined : { target, since: since ?? '' };
}

/** The slots that a deployment's pool record grants, by node. */
export function parseSlots(
  deployment: Observed | undefined,
): Readonly<Record<string, { readonly uid?: string; readonly since?: string }>> {
  const text = annotation(deployment, `${prefix}/pool-record`);
  const { selected } = (parsed(text) ?? {}) as {
    readonly selected?: ReturnType<typeof parseSlots>;
  };
  // An annotation may hold anything.
  return Object.fromEntries(
    Object.entries(selected ?? {}).filter(([, slot]) => typeof slot === 'object' && slot !== null),
  );
}

/** The agent reported, in either vocabulary, that it carried out its order. */
export const hasSucceeded = (node: Observed | undefined): boolean =>
  label(node, 'node.machine.sapcloud.io/update-result') === 'successful' ||
  label(node, 'node.machine.sapcloud.io/update-successful') !== undefined;

/** Whether the node runs what its pool's Secret holds; undefined where that Secret was not seen. */
export function hasApplied(world: World, node: Observed | undefined): boolean | undefined {
  const secret = world.get(
    'secrets',
    label(node, 'worker.gardener.cloud/gardener-node-agent-secret-name') ?? '',
  );
  const wanted = annotation(secret, 'checksum/data-script');
  return wanted === undefined
    ? undefined
    : annotation(node, 'checksum/cloud-config-data') === wanted;
}

/** The agent's record of its current or last run. */
export const parseAttempt = (node: Observed | undefined): ObservedAttempt | undefined =>
  parsed(annotation(node, `${prefix}/attempt`)) as ObservedAttempt | undefined;

function parsed(text: string | undefined): object | undefined {
  const value = parseJson(text);
  return isRecord(value) ? value : undefined;
}
