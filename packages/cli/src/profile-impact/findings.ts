// Words what `cloudProfileImpact` reports about a pool. Pools with the same cause get the same
// title, so that they can be listed together.
import type { FieldError, ForcedUpdate, PoolOutlook } from '@gardener-inplace/validation';

/** One thing that is wrong with a pool. */
export interface Finding {
  readonly pool: PoolOutlook;
  readonly kind: FindingKind;
  /** Whether this change causes it, or makes it worse. */
  readonly isWorse: boolean;
  readonly title: string;
  readonly reasons: readonly string[];
  /** When the first maintenance window with a forced update begins. */
  readonly begins?: string | undefined;
}

/** The kinds of finding, the gravest first. */
export const findingKinds = ['stranded', 'fails', 'forced', 'steps'] as const;

type FindingKind = (typeof findingKinds)[number];

export const adviceByKind: Readonly<Record<FindingKind, string>> = {
  stranded:
    'offer a version that these pools can reach, for example with a lower minVersionForUpdate, or have them updated before this change',
  fails:
    'offer a version that these pools can be updated to, or keep their version until the owners have moved them',
  forced: 'tell the owners, or let the version expire later',
  steps: 'tell the owners, or lower minVersionForUpdate; each step drains the nodes',
};

/** Returns at most one finding about the way to the newest image, and one about maintenance. */
export const listFindings = (pool: PoolOutlook): readonly Finding[] =>
  [describeReach(pool), describeMaintenance(pool)].filter((finding) => finding !== undefined);

function describeReach(pool: PoolOutlook): Finding | undefined {
  const { image, reach, newest = 'a newer version', steps = [], reasons = [], worse } = pool;
  const running = `${image.name} ${image.version}`;
  if (reach === 'stranded') {
    return {
      pool,
      kind: 'stranded',
      isWorse: worse.includes('stranded'),
      title: `stranded: ${running} cannot reach ${newest}`,
      reasons: reasons.map(formatReason),
    };
  }
  if (steps.length < 2) return undefined;

  const stops = steps.map(({ changes, kubernetes, image: { version } }) =>
    changes.includes('kubernetes') ? `${version} with Kubernetes ${kubernetes}` : version,
  );
  return {
    pool,
    kind: 'steps',
    isWorse: worse.includes('moreSteps'),
    title: `${steps.length} steps behind: ${[running, ...stops].join(' -> ')}`,
    reasons: [],
  };
}

function describeMaintenance(pool: PoolOutlook): Finding | undefined {
  const { forced, worse } = pool;
  if (forced.length === 0) return undefined;

  const fails = forced.some((update) => update.fails);
  const isOnlySooner = worse.includes('sooner') && !worse.includes('forced');
  const label = isOnlySooner ? 'forced sooner' : 'forced';
  return {
    pool,
    kind: fails ? 'fails' : 'forced',
    isWorse: worse.some((each) => each === 'forced' || each === 'sooner' || each === 'fails'),
    title: `${label}: ${formatUpdates(pool)}`,
    reasons: forced.flatMap(({ blockedBy }) => blockedBy.map(formatReason)),
    begins: forced.find(({ reason }) => reason !== 'autoUpdate')?.window.begin,
  };
}

/** Joins the updates of one version into a chain, such as `os 1.0 -> 2.0 (drains) -> 3.0`. */
function formatUpdates({ image, forced }: PoolOutlook): string {
  const parts = forced.map((update, index) => {
    const previous = forced[index - 1];
    const continues = previous?.changes === update.changes && !previous.fails;
    if (continues) return formatOutcome(update);

    const running = `${update.changes === 'image' ? image.name : 'Kubernetes'} ${update.from}`;
    return `${index === 0 ? '' : ', then '}${running}${formatOutcome(update)}`;
  });
  return parts.join('');
}

function formatOutcome({ to, reason, drains, fails }: ForcedUpdate): string {
  if (to === undefined) return ' -> no successor (fails)';
  const remarks = reason === 'autoUpdate' ? ['automatic'] : [];
  if (fails) remarks.push('fails');
  if (drains) remarks.push('drains');
  return remarks.length === 0 ? ` -> ${to}` : ` -> ${to} (${remarks.join(', ')})`;
}

export const formatReason = ({ detail, rule }: Pick<FieldError, 'detail' | 'rule'>): string =>
  `${detail} (${rule})`;

/** Whether an error names a Shoot or a NamespacedCloudProfile that is in the way of the change. */
export const isInTheWay = ({ params }: FieldError): boolean =>
  'namespace' in params && ('shoot' in params || 'profile' in params);
