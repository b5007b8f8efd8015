import type { Configuration } from './model/configuration.js';

type Size = Omit<Configuration, 'name' | 'vocabulary' | 'mode' | 'maxSurge' | 'maxUnavailable'>;
type Kind = Pick<Configuration, 'vocabulary' | 'mode' | 'maxSurge' | 'withoutMachines'>;

const unlimited = 20_000_000;
const base = { agent: 'recording', lag: 0, cap: unlimited } as const;

/** The usual sizes, largest first. */
const everyDay: readonly Size[] = [
  { ...base, nodes: 1, faults: 3 },
  { ...base, nodes: 2, faults: 1, deployments: 2 },
  { ...base, nodes: 2, faults: 1 },
  { ...base, nodes: 1, faults: 2, cancellations: true },
  { ...base, nodes: 2, faults: 0, cancellations: true },
  { ...base, nodes: 1, faults: 1, lag: 1, decisions: 'in any order', cancellations: true },
  { ...base, nodes: 1, faults: 1, rarities: true },
  { ...base, nodes: 3, faults: 0 },
  { ...base, nodes: 1, faults: 1, lag: 1, decisions: 'in any order' },
  { ...base, nodes: 1, faults: 1, evictions: 'may be refused', deadlines: true },
  { ...base, nodes: 1, faults: 1, evictions: 'are always refused', deadlines: true },
  { ...base, nodes: 1, faults: 1, agent: 'silent', deadlines: true },
];

/** What takes hours and many gigabytes. */
const deep: readonly Size[] = [
  { ...base, nodes: 1, faults: 3, rarities: true, evictions: 'may be refused', deadlines: true },
  { ...base, nodes: 1, faults: 2, lag: 1, rarities: true, decisions: 'in any order' },
  { ...base, nodes: 2, faults: 2, deployments: 2 },
  { ...base, nodes: 2, faults: 1, lag: 1, rarities: true },
  { ...base, nodes: 3, faults: 1 },
];

const kinds = (['gep', 'shipped'] as const).flatMap((vocabulary) =>
  (['Auto', 'Manual'] as const).flatMap((mode) =>
    [0, 1].map((maxSurge): Kind => ({ vocabulary, mode, maxSurge })),
  ),
);

const counted = (count: number, what: string): string =>
  `${count} ${what}${count === 1 ? '' : 's'}`;

const named = (configuration: Omit<Configuration, 'name'>): string => {
  const {
    nodes,
    faults,
    lag,
    deployments = 1,
    vocabulary,
    mode,
    maxSurge,
    agent,
    walks,
    withoutMachines,
  } = configuration;
  const rarities =
    withoutMachines === undefined ? 'scaling, switching modes, late pods' : 'late pods';
  return [
    counted(nodes, 'node'),
    ...(deployments === 1 ? [] : [counted(deployments, 'deployment')]),
    `at most ${counted(faults, 'fault')}`,
    ...(lag === 0 ? [] : [`views ${lag} behind`]),
    vocabulary,
    ...(withoutMachines === undefined
      ? [mode, `surge ${maxSurge}`]
      : [`without Machines, updated ${withoutMachines}`]),
    ...(withoutMachines !== undefined && mode === 'Manual' ? [mode] : []),
    ...(configuration.hasSecondCaller === true ? ['two callers'] : []),
    ...(configuration.decisions === 'in any order' ? ['decisions in any order'] : []),
    ...(configuration.rarities === true ? [rarities] : []),
    ...(configuration.evictions === undefined ? [] : [`evictions ${configuration.evictions}`]),
    ...(configuration.deadlines === true ? ['deadlines'] : []),
    ...(configuration.cancellations === true ? ['drains canceled'] : []),
    ...(configuration.soak === true ? ['a canary with a soak'] : []),
    ...(configuration.isAgentClockBehind === true ? ['an agent whose clock is behind'] : []),
    ...(agent === 'silent' ? ['an agent that records nothing'] : []),
    ...(walks === undefined ? [] : [counted(walks.count, 'walk')]),
  ].join(', ');
};

/** Without surge, one node may be unavailable, or two in a pool of three nodes. */
function configurationOf(size: Size, kind: Kind): Configuration {
  const limitWithoutSurge = size.nodes > 2 ? 2 : 1;
  const maxUnavailable = kind.maxSurge > 0 ? 0 : limitWithoutSurge;
  const configuration = { ...size, ...kind, maxUnavailable };
  return { ...configuration, name: named(configuration) };
}

/** Walks through what is larger, with everything that can happen. */
const walksOf = (count: number): Size => ({
  ...base,
  nodes: 3,
  faults: 3,
  lag: 2,
  rarities: true,
  evictions: 'may be refused',
  deadlines: true,
  failureBudget: 0,
  decisions: 'in any order',
  walks: { count, length: 200 },
});

/**
 * The surge of one deployment covers for the nodes of another only in pools that are too large to
 * exhaust.
 */
const surgingWalksOf = (count: number): Size => ({
  ...base,
  nodes: 4,
  deployments: 2,
  faults: 1,
  walks: { count, length: 200 },
});

const inEveryKind = (sizes: readonly Size[]): readonly Configuration[] =>
  sizes.flatMap((size) => kinds.map((kind) => configurationOf(size, kind)));

/** Only an automatic pool has the controller's canaries. The lag is that of the pod cache. */
const soaking = configurationOf(
  { ...base, nodes: 2, faults: 1, lag: 1, soak: true },
  { vocabulary: 'shipped', mode: 'Auto', maxSurge: 0 },
);

const late = { evictions: 'may be refused', deadlines: true } as const;

/** Pools under `planNodes`, largest first. */
const everyDayNodes: readonly Size[] = [
  { ...base, nodes: 1, faults: 2 },
  { ...base, nodes: 2, faults: 1 },
  { ...base, nodes: 2, faults: 1, soak: true },
  { ...base, nodes: 1, faults: 1, ...late },
  { ...base, nodes: 1, faults: 1, lag: 1, hasSecondCaller: true, cancellations: true },
  { ...base, nodes: 2, faults: 0, soak: true, cancellations: true },
  { ...base, nodes: 1, faults: 1, agent: 'silent', deadlines: true },
  { ...base, nodes: 1, faults: 1, lag: 1, decisions: 'in any order' },
  { ...base, nodes: 3, faults: 0, hasSecondCaller: true },
  { ...base, nodes: 1, faults: 1, isAgentClockBehind: true },
  { ...base, nodes: 1, faults: 0, evictions: 'are always refused', deadlines: true },
];

const deepNodes: readonly Size[] = [
  { ...base, nodes: 1, faults: 3, rarities: true },
  { ...base, nodes: 2, faults: 2 },
  { ...base, nodes: 3, faults: 1, failureBudget: 0 },
  { ...base, nodes: 2, faults: 1, hasSecondCaller: true },
  { ...base, nodes: 2, faults: 1, lag: 1, soak: true },
  { ...base, nodes: 2, faults: 1, lag: 1, decisions: 'in any order' },
  { ...base, nodes: 1, faults: 2, ...late },
  { ...base, nodes: 1, faults: 2, agent: 'silent', deadlines: true },
  { ...base, nodes: 1, faults: 2, evictions: 'are always refused', deadlines: true },
];

/** Both vocabularies, and both ways to know an updated node. */
const nodesKinds = (['gep', 'shipped'] as const).flatMap((vocabulary) =>
  (['by note', 'by kubelet version'] as const).map((withoutMachines): Kind => ({
    vocabulary,
    withoutMachines,
    mode: 'Auto',
    maxSurge: 0,
  })),
);

/** The usual run takes each vocabulary with one of the two ways. */
const withoutMachines = (isDeep: boolean): readonly Configuration[] =>
  [...(isDeep ? deepNodes : everyDayNodes), walksOf(isDeep ? 2000 : 4)].flatMap((size) =>
    (isDeep ? nodesKinds : [nodesKinds[0]!, nodesKinds.at(-1)!]).map((kind) =>
      configurationOf(size, kind),
    ),
  );

/** Without Machines, the nodes that users select keep to `maxUnavailable` too. */
const selectedByUsers: readonly Configuration[] = [
  { ...base, nodes: 2, faults: 1 },
  { ...base, nodes: 3, faults: 0 },
].map((size) => configurationOf(size, { ...nodesKinds.at(-1)!, mode: 'Manual' }));

/**
 * A manual pool does not surge, so it has the same states as without. The usual run shows that in
 * the sizes with more events.
 */
const isRepeat = ({ mode, maxSurge, rarities, deadlines, lag }: Configuration): boolean =>
  mode === 'Manual' && maxSurge > 0 && rarities !== true && deadlines !== true && lag === 0;

/**
 * Every size in both vocabularies, both modes, without and with surge; the last walks only where
 * there is any.
 */
export const configurationsFor = (isDeep: boolean): readonly Configuration[] => [
  soaking,
  ...inEveryKind([...(isDeep ? deep : everyDay), walksOf(isDeep ? 2000 : 18)]).filter(
    (each) => isDeep || !isRepeat(each),
  ),
  ...inEveryKind([surgingWalksOf(isDeep ? 2000 : 100)]).filter(
    ({ mode, maxSurge }) => mode === 'Auto' && maxSurge > 0,
  ),
  ...withoutMachines(isDeep),
  ...selectedByUsers,
];
