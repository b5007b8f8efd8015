import type { CaseInput, Difference } from '../../area.js';
import { fieldsOf, type Fields } from './case-input.js';

type Pods = NonNullable<Fields['pods']>;

const podsIn = (test: CaseInput): Pods =>
  test.area === 'drain-run' ? (fieldsOf(test).pods ?? []) : [];

const isFinished = ({ phase }: Pods[number]): boolean =>
  phase === 'Succeeded' || phase === 'Failed';
const isTerminating = ({ deletionTimestamp }: Pods[number]): boolean =>
  deletionTimestamp !== undefined;

/** Pods that are asked to leave. */
const asked = (test: CaseInput): object => ({
  error: false,
  touched: podsIn(test)
    .filter(
      ({ node, controllerKind, annotations = {} }) =>
        node === undefined &&
        controllerKind !== 'DaemonSet' &&
        !('kubernetes.io/config.mirror' in annotations),
    )
    .filter((pod) => !isFinished(pod) && !isTerminating(pod))
    .map(({ name }) => name),
});

/**
 * The evictions that fit into the drain's timeout, one every 20 seconds, if nothing else limits
 * them.
 */
function evictionsInTime(test: CaseInput): number {
  const { drainTimeoutSeconds = 0, maxEvictRetries } =
    test.area === 'drain-run' ? fieldsOf(test) : {};
  return maxEvictRetries === undefined ? drainTimeoutSeconds / 20 : 0;
}

/** The cases list no `Ready` condition for a node that is ready. */
function isReadyAndReadOnly(test: CaseInput): boolean {
  if (test.area !== 'drain-plan') return false;
  const conditions = fieldsOf(test).machines?.[0]?.status?.conditions ?? [];
  const statusOf = (type: string) => conditions.find((each) => each.type === type)?.status;
  return statusOf('ReadonlyFilesystem') === 'True' && (statusOf('Ready') ?? 'True') === 'True';
}

export const podDifferences: readonly Difference[] = [
  {
    mark: 'a-ready-node-is-not-forced',
    when: isReadyAndReadOnly,
    expected: () => ({ forced: false, error: false, condition: { reason: 'DrainSuccessful' } }),
  },
  { mark: 'finished-pods-stay', when: (test) => podsIn(test).some(isFinished), expected: asked },
  {
    mark: 'terminating-pods-are-waited-for',
    when: (test) => podsIn(test).some(isTerminating),
    expected: asked,
  },
  {
    mark: 'a-drain-timeout-holds',
    when: (test) => evictionsInTime(test) > 360,
    expected: (test) => ({ evictAttempts: evictionsInTime(test), deleteCalls: 1 }),
  },
];
