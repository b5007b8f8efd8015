// What a seed stands for: a cluster, what goes wrong in it, and what a person does about that. Times are minutes.
import { kinds } from '../world/drivers.js';
import { type Picker, picker } from '../world/picker.js';
import type { Trouble } from '../world/world.js';

/** The version is good. The application `shop` breaks by itself for a while. */
const incidents = ['new pods of shop cannot be pulled', 'a release of shop crashes', 'shop crashes everywhere'] as const;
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
export const reactions = [...aboutNodes, 'scales to zero', 'follows the message'] as const;
export type Reaction = (typeof reactions)[number];

export interface Application {
  readonly name: string;
  readonly kind: 'Deployment' | 'StatefulSet';
  readonly replicas: number;
  /** The index of the node that has its first pod. The others follow in turn. */
  readonly home: number;
  readonly start: number;
  /** Its budget lets one pod be away. */
  readonly hasBudget?: boolean;
  /** It has never worked. */
  readonly always?: Trouble;
  /** How long each new pod crashes before it runs. */
  readonly crashesFor?: number;
  readonly releasedAt?: number;
  /** It gains a replica and loses it again, at this interval. */
  readonly scalesEvery?: number;
}

export interface Person {
  /** Reacts as soon as the pool offers to accept something, and not only when called. */
  readonly isWatching: boolean;
  readonly reaction: Reaction;
  readonly ending: 'accepts' | 'fixes';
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
  /** A good version gets no help. */
  readonly person?: Person;
}

export const isOneOf = (list: readonly Fault[], fault: Fault): boolean => list.includes(fault);
export const isByHand = ({ kind }: Pick<Story, 'kind'>): boolean => kind.endsWith('by hand');

function applicationsOf(pick: Picker, nodes: number, fault: Fault): readonly Application[] {
  const application = (name: string, kind: Application['kind'], replicas: number): Application => ({
    name,
    kind,
    replicas,
    home: pick(...Array(nodes).keys()),
    start: pick(1, 1, 2, 4),
    hasBudget: replicas > 1 && pick(true, false),
  });
  const shopKind = isOneOf(incidents, fault) ? 'Deployment' : pick('Deployment', 'Deployment', 'StatefulSet');
  const usual = [
    application('shop', shopKind, pick(1, 2, 3)),
    { ...application('web', 'Deployment', pick(2, 3)), releasedAt: pick(3, 12, 25, 50) },
    { ...application('api', 'Deployment', 2), scalesEvery: pick(7, 20) },
  ];
  const rare = [
    application('db', 'StatefulSet', 3),
    { ...application('legacy', 'Deployment', pick(1, 2)), hasBudget: false, always: pick('crashes', 'no-image', 'unready') },
    { ...application('mail', 'Deployment', pick(1, 2)), crashesFor: pick(1, 2, 3) },
  ];
  return [...usual, ...rare.filter(() => pick(true, true, false))];
}

function personOf(pick: Picker, fault: Fault): Person {
  const isAboutNodes = isOneOf(nodeFaults, fault);
  return {
    isWatching: pick(true, false),
    reaction: isAboutNodes ? pick(...aboutNodes) : pick(...reactions, 'scales to zero', 'follows the message'),
    ending: isAboutNodes ? 'fixes' : pick('accepts', 'fixes'),
    thinksFor: pick(30, 50),
    tidiesAfter: pick(0, 20),
  };
}

/** Any six seeds in a row have every kind of pool. */
export function storyOf(seed: number): Story {
  const pick = picker(`mixed/${seed}`);
  const names = Object.keys(kinds);
  const kind = names[seed % names.length]!;
  const nodes = pick(4, 5, 6);
  const fault = pick(...faults, 'none', 'shop crashes', 'shop crashes', 'shop crashes', 'shop crashes');
  const from = pick(2, 10, 20);
  return {
    kind,
    nodes,
    limit: pick(1, 2),
    // A pool in which a person selects the nodes ignores the key.
    hasCanary: !isByHand({ kind }) && pick(true, true, false),
    reboot: pick(3, 5, 8),
    applications: applicationsOf(pick, nodes, fault),
    doJobsCrash: pick(true, false, false),
    fault,
    ...(isOneOf(incidents, fault) && { incident: { from, until: from + pick(15, 40, 90) } }),
    ...(isOneOf([...nodeFaults, ...applicationFaults], fault) && { person: personOf(pick, fault) }),
  };
}

export function titleOf({ kind, nodes, limit, hasCanary, fault, person }: Story): string {
  const pool = `${kind}, ${nodes} nodes, limit ${limit}${hasCanary ? ', canary' : ''}`;
  return `${pool}; fault: ${fault}${person ? `; a person ${person.reaction} and ${person.ending}` : ''}`;
}
