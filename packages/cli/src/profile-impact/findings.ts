// Words what `cloudProfileImpact` reports about a pool or a control plane. Findings with the same
// cause get the same key, so that they can be listed as one entry.
import type {
  ControlPlaneOutlook,
  FieldError,
  ForcedUpdate,
  Obstacle,
  PoolOutlook,
} from '@gardener-inplace/validation';

export type Subject = PoolOutlook | ControlPlaneOutlook;

/** The kinds of finding, the gravest first. */
export const findingKinds = ['stranded', 'fails', 'forced', 'steps', 'automatic'] as const;

/** One thing that happens to one version of a pool or a control plane. */
export interface Finding {
  readonly subject: Subject;
  readonly kind: (typeof findingKinds)[number];
  /** `caused`: by this change, but the subject is not worse off. `earlier`: not by this change. */
  readonly standing: 'worse' | 'caused' | 'earlier';
  /** Such as `forced`. With the next three, it reads `forced: os 1.0.0 -> 2.0.0`. */
  readonly label: string;
  readonly component: string;
  readonly from: string;
  readonly outcome: string;
  readonly drains?: boolean;
  /** When its maintenance window begins. */
  readonly begins?: string;
  readonly reasons: readonly Remark[];
  readonly advice: readonly Remark[];
}

/** Of the remarks with one key, that for the lowest version covers the others. */
export interface Remark {
  readonly key: string;
  readonly text: string;
}

/** Pools on different versions share an entry if the same happens to them. */
export const causeOf = ({ label, component, outcome }: Finding): string =>
  `${label} ${component} ${outcome}`;

export const isPool = (subject: Subject): subject is PoolOutlook => 'pool' in subject;

export const listFindings = (subject: Subject): readonly Finding[] => [
  ...(isPool(subject) ? describeReach(subject) : []),
  ...describeMaintenance(subject),
];

const remark = (text: string, key = text): Remark => ({ key, text });

function describeReach(pool: PoolOutlook): readonly Finding[] {
  const { image, reach, newest = 'a newer version', steps = [], reasons = [], worse } = pool;
  const running = { subject: pool, component: image.name, from: image.version };
  if (reach === 'stranded') {
    const fallback = 'offer a version that these pools can reach';
    return [
      {
        ...running,
        kind: 'stranded',
        standing: worse.includes('stranded') ? 'worse' : 'earlier',
        label: 'stranded',
        outcome: `cannot reach ${newest}`,
        reasons: reasons.map((reason) => remark(formatReason(reason), reason.rule)),
        advice: adviseOn(pool.obstacles, fallback),
      },
    ];
  }
  if (steps.length < 2) return [];

  const needsKubernetes = steps.some(({ changes }) => changes.includes('kubernetes'));
  const stops = [...new Set(steps.map((step) => step.image.version))];
  const shortcut = `, or lower minVersionForUpdate of ${image.name} ${newest} to ${image.version}`;
  const advice = `tell the owners that each step drains the nodes${needsKubernetes ? '' : shortcut}`;
  return [
    {
      ...running,
      kind: 'steps',
      standing: worse.includes('moreSteps') ? 'worse' : 'earlier',
      label: `${steps.length} steps behind`,
      outcome: `-> ${stops.join(' -> ')}${needsKubernetes ? ', with a newer Kubernetes' : ''}`,
      reasons: [],
      advice: [remark(advice, 'steps')],
    },
  ];
}

function describeMaintenance(subject: Subject): readonly Finding[] {
  const { updates, forced, worse } = subject;
  const isHarmful = (update: ForcedUpdate): boolean =>
    (update.fails && worse.includes('fails')) ||
    (update.reason !== 'autoUpdate' && (worse.includes('forced') || worse.includes('sooner')));
  // An update that was due anyway is to blame only if it is now forced.
  const harmful = (updates.some(isHarmful) ? updates : forced).filter(isHarmful);
  const dueAnyway = forced.filter(
    (each) => each.reason !== 'autoUpdate' && !updates.includes(each),
  );

  return [...updates, ...dueAnyway].map((update) => {
    const harmless = updates.includes(update) ? 'caused' : 'earlier';
    return describeUpdate(subject, update, harmful.includes(update) ? 'worse' : harmless);
  });
}

function describeUpdate(
  subject: Subject,
  update: ForcedUpdate,
  standing: Finding['standing'],
): Finding {
  const { changes, from, to, reason, window, drains, fails, blockedBy, obstacles = [] } = update;
  const component = changes === 'image' && isPool(subject) ? subject.image.name : 'Kubernetes';
  const common = { subject, standing, component, from, drains, begins: window.begin };
  const kind = reason === 'autoUpdate' ? 'automatic' : 'forced';
  const isOnlySooner = subject.worse.includes('sooner') && !subject.worse.includes('forced');
  const label = kind === 'forced' && standing === 'worse' && isOnlySooner ? 'forced sooner' : kind;

  if (!fails) {
    const isAvoidable = standing === 'worse' && reason === 'expired';
    const advice = isAvoidable ? [remark('tell the owners, or let the version expire later')] : [];
    return { ...common, kind, label, outcome: `-> ${to}`, reasons: [], advice };
  }

  const failure = { ...common, kind: 'fails' } as const;
  if (to !== undefined) {
    const reasons = blockedBy.map((error) => remark(formatReason(error), error.rule));
    const wayOut = kind === 'automatic' ? `make ${to} a preview` : `do not let ${from} expire`;
    const advice = [remark(`correct what Gardener refuses, or ${wayOut}`)];
    return { ...failure, label, outcome: `-> ${to} (fails)`, reasons, advice };
  }
  const lacksType = obstacles.some(({ code }) => code === 'machineType');
  return {
    ...failure,
    label: lacksType ? 'without maintenance' : label,
    outcome: lacksType ? 'is no longer updated (fails)' : '-> no successor (fails)',
    reasons: obstacles.map((obstacle) => remark(obstacle.detail, keyOf(obstacle))),
    advice: adviseOn(obstacles, 'offer a version that these pools can be updated to'),
  };
}

const keyOf = ({ code, subject }: Obstacle): string => `${code} ${subject}`;

const adviseOn = (
  obstacles: readonly Obstacle[] | undefined,
  fallback: string,
): readonly Remark[] =>
  obstacles === undefined || obstacles.length === 0
    ? [remark(fallback)]
    : obstacles.map((obstacle) => remark(obstacle.help, keyOf(obstacle)));

export const formatReason = ({ detail, rule }: Pick<FieldError, 'detail' | 'rule'>): string =>
  `${detail} (${rule})`;

/** Whether an error names a Shoot or a NamespacedCloudProfile that is in the way of the change. */
export const isInTheWay = ({ params }: FieldError): boolean =>
  'namespace' in params && ('shoot' in params || 'profile' in params);
