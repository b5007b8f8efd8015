// What a seed describes: a cluster, what goes wrong in it, and what a user does about that. Times
// are minutes.
import { kinds } from '../world/drivers.js';
import { type Picker, picker } from '../world/picker.js';
import type { PodProblem } from '../world/world.js';

/** The version is good. The application `shop` breaks by itself for a while. */
const incidents = [
  'new pods of shop cannot be pulled',
  'a release of shop crashes',
  'shop crashes everywhere',
] as const;
export const nodeFaults = ['the network agent crashes', 'no pod starts', 'the node dies'] as const;
export const applicationFaults = ['shop crashes', 'shop is never ready'] as const;
export const faults = ['none', ...incidents, ...nodeFaults, ...applicationFaults] as const;
export type Fault = (typeof faults)[number];

const aboutNodes = [
  'drains the node',
  'deletes the pods',
  'deletes the node',
  'sets it aside for repair',
  'sets it aside as gone',
] as const;
const aboutShop = ['scales to zero', 'follows the message'] as const;
const aboutOneHost = ['repairs the host', 'boots the old kernel'] as const;
export const reactions = [
  ...aboutNodes,
  ...aboutShop,
  ...aboutOneHost,
  'downgrades the package',
] as const;
type Reaction = (typeof reactions)[number];

/** A stale node has an image with the old version, but does not ask for a reboot. */
export const waysToJoin = ['up to date', 'outdated', 'stale'] as const;

export const soakMinutes = 10;
/** Longer than the two hours after which a workload has proven the version. */
export const pauseMinutes = 180;
/** Earlier seeds keep their stories, because some guard against faults that they once found. */
const firstSeedWithMoves = 1000;

export interface Application {
  readonly name: string;
  readonly kind: 'Deployment' | 'StatefulSet';
  readonly replicas: number;
  /** The index of the node that has its first pod. The others follow in turn. */
  readonly home: number;
  readonly start: number;
  /** Its budget allows one unavailable pod. */
  readonly hasBudget?: boolean;
  /** It has never worked. */
  readonly always?: PodProblem;
  /** How long each new pod crashes before it runs. */
  readonly crashesFor?: number;
  readonly releasedAt?: number;
  /** It gains a replica and loses it again, at this interval. */
  readonly scalesEvery?: number;
}

export interface User {
  /** Reacts as soon as the pool offers to accept something, and not only on an alert. */
  readonly isWatching: boolean;
  readonly reaction: Reaction | 'waits';
  /**
   * From the reaction until they undo it, although nothing is fixed. Default: they wait for the
   * ending.
   */
  readonly undoesAfter?: number;
  /**
   * They accept no failure for good. If `roll` cannot see their fix, they undo the acceptance once
   * a node has it.
   */
  readonly neverAccepts?: boolean;
  /** Pauses the pool right after the reaction. */
  readonly pauses?: boolean;
  /** `fixes` brings a new version, and `repairs` makes this one work on every host. */
  readonly ending: 'accepts' | 'fixes' | 'repairs';
  /** From the reaction to the ending. */
  readonly thinksFor: number;
  /** From the ending until the reaction is undone. */
  readonly tidiesAfter: number;
}

export interface Story {
  readonly kind: string;
  readonly nodes: number;
  readonly limit: number;
  readonly hasCanary: boolean;
  readonly reboot: number;
  /** The first one is `shop`. */
  readonly applications: readonly Application[];
  readonly doJobsCrash: boolean;
  readonly fault: Fault;
  readonly incident?: { readonly from: number; readonly until: number };
  readonly joining?: {
    readonly at: number;
    readonly count: number;
    readonly as: (typeof waysToJoin)[number];
  };
  /** When the rollout of a good version is paused. */
  readonly pausedAt?: number;
  /** A good version gets no help. */
  readonly user?: User;
}

export const isOneOf = (list: readonly Fault[], fault: Fault): boolean => list.includes(fault);
export const isByHand = ({ kind }: Pick<Story, 'kind'>): boolean => kind.endsWith('by hand');

export function applicationsOf(pick: Picker, nodes: number, fault: Fault): readonly Application[] {
  const application = (name: string, kind: Application['kind'], replicas: number): Application => ({
    name,
    kind,
    replicas,
    home: pick(...Array(nodes).keys()),
    start: pick(1, 1, 2, 4),
    hasBudget: replicas > 1 && pick(true, false),
  });
  const shopKind = isOneOf(incidents, fault)
    ? 'Deployment'
    : pick('Deployment', 'Deployment', 'StatefulSet');
  const usual = [
    application('shop', shopKind, pick(1, 2, 3)),
    { ...application('web', 'Deployment', pick(2, 3)), releasedAt: pick(3, 12, 25, 50) },
    { ...application('api', 'Deployment', 2), scalesEvery: pick(7, 20) },
  ];
  const rare = [
    application('db', 'StatefulSet', 3),
    {
      ...application('legacy', 'Deployment', pick(1, 2)),
      hasBudget: false,
      always: pick('crashes', 'no-image', 'unready'),
    },
    { ...application('mail', 'Deployment', pick(1, 2)), crashesFor: pick(1, 2, 3) },
  ];
  return [...usual, ...rare.filter(() => pick(true, true, false))];
}

function pickUser(pick: Picker, fault: Fault): User {
  const isAboutNodes = isOneOf(nodeFaults, fault);
  return {
    isWatching: pick(true, false),
    reaction: isAboutNodes ? pick(...aboutNodes) : pick(...aboutNodes, ...aboutShop, ...aboutShop),
    ending: isAboutNodes ? 'fixes' : pick('accepts', 'fixes'),
    thinksFor: pick(30, 50),
    tidiesAfter: pick(0, 20),
  };
}

/**
 * Adds nodes that join, a user who repairs a single host, or an incident at the end of a long
 * pause.
 */
function withMoves(pick: Picker, story: Story): Story {
  const { kind, user, incident } = story;
  // Only the hosts of an InPlacePool say for themselves whether they need the update.
  const doHostsReport = kind.startsWith('InPlacePool');
  const ways = waysToJoin.filter((way) => doHostsReport || way !== 'stale');
  const joining = { at: pick(1, 8, 20), count: pick(1, 2), as: pick(...ways, 'up to date') };
  if (story.fault === 'none' || pick(true, false)) return { ...story, joining };
  if (user === undefined) {
    const from = incident!.from + pauseMinutes;
    return { ...story, pausedAt: 25, incident: { from, until: from + 90 } };
  }
  const pauses = pick(true, false, false);
  const reaction = doHostsReport
    ? pick(...aboutOneHost, 'downgrades the package')
    : pick(...aboutOneHost);
  const thinksFor = 90 + (pauses ? pauseMinutes : 0);
  return {
    ...story,
    ...pick({}, {}, { joining }),
    limit: pick(1, 2, 3),
    user: { ...user, reaction, pauses, thinksFor, ending: pick(user.ending, 'repairs') },
  };
}

/** Any six seeds in a row have every kind of pool. */
export function storyOf(seed: number): Story {
  const pick = picker(`mixed/${seed}`);
  const names = Object.keys(kinds);
  const kind = names[seed % names.length]!;
  const nodes = pick(4, 5, 6);
  const fault = pick(
    ...faults,
    'none',
    'shop crashes',
    'shop crashes',
    'shop crashes',
    'shop crashes',
  );
  const from = pick(2, 10, 20);
  const story: Story = {
    kind,
    nodes,
    limit: pick(1, 2),
    // A pool in which a user selects the nodes ignores the key.
    hasCanary: !isByHand({ kind }) && pick(true, true, false),
    reboot: pick(3, 5, 8),
    applications: applicationsOf(pick, nodes, fault),
    doJobsCrash: pick(true, false, false),
    fault,
    ...(isOneOf(incidents, fault) && { incident: { from, until: from + pick(15, 40, 90) } }),
    ...(isOneOf([...nodeFaults, ...applicationFaults], fault) && { user: pickUser(pick, fault) }),
  };
  return seed < firstSeedWithMoves ? story : withMoves(pick, story);
}

export function titleOf({
  kind,
  nodes,
  limit,
  hasCanary,
  fault,
  user,
  joining,
  pausedAt,
}: Story): string {
  const pool = `${kind}, ${nodes} nodes, limit ${limit}${hasCanary ? ', canary' : ''}`;
  return [
    pool,
    `fault: ${fault}`,
    joining && `joining: ${joining.count} ${joining.as}`,
    pausedAt && 'paused',
    user && `a user ${user.reaction}${user.pauses ? ', pauses' : ''} and ${user.ending}`,
  ]
    .filter(Boolean)
    .join('; ');
}
