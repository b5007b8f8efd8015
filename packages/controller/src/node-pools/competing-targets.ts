// While their Deployment rolls, replicas disagree about the target. The target that was set last
// wins: each replica writes its own to the Lease once, and stands by if another replica replaces
// it. From time to time it then writes a question to the Lease, which the replica in charge
// removes. If the question stays for too long, that replica is taken to be gone. Waiting never
// brings a replaced target back. Only a process that is started anew does, and only if no other
// replica answers it.
import type { Clock, KubeObject } from '@gardener-inplace/kube-runtime';
import { measureSilence } from './silence.js';

/**
 * Lease annotation, set by `runNodeRollout`. The target that the stored state of the rollout
 * belongs to.
 */
export const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
/**
 * Lease annotation, set by `runNodeRollout`. A standby replica with another target asks whether the
 * active replica still runs. The value is the standby's target.
 */
export const questionAnnotation = 'inplace.gardener.cloud/nodes-rival-target';
/**
 * Lease annotation, set by `runNodeRollout`. The last `nodes-rival-target` that the active replica
 * answered. It shows that a replaced replica exists. The active replica removes the annotation when
 * it stops.
 */
const answeredAnnotation = 'inplace.gardener.cloud/nodes-answered-target';
/**
 * Lease annotation, set by `runNodeRollout`. The last 20 targets that were replaced, separated by
 * spaces. A process that starts with one of them first asks whether the active replica still runs.
 */
const replacedAnnotation = 'inplace.gardener.cloud/nodes-replaced-targets';
/**
 * Lease annotation, set by `runNodeRollout`. The target of an active replica that has stopped. Any
 * other active replica removes it.
 */
const stoppedAnnotation = 'inplace.gardener.cloud/nodes-stopped-target';

type Changes = Readonly<Record<string, string | null>>;

const mostReplaced = 20;
/** The replica in charge reads the Lease every 10 seconds. */
const answerMilliseconds = 60_000;
/**
 * After a replica has stopped, only another with the same target could answer. This is one more
 * read of the Lease.
 */
const afterStopMilliseconds = 9000;
const shortestPauseMilliseconds = 15_000;
const longestPauseMilliseconds = 4 * 60_000;

interface Standby {
  /** The target of the replica in charge, as last seen. */
  activeTarget: string;
  readonly observeSilence: ReturnType<typeof measureSilence>;
  pause: number;
  askAt: number;
  /** This replica's target when it last asked. */
  askedWith?: string;
  hasWarned: boolean;
  isAlone?: boolean;
}

function readLease(lease: KubeObject | undefined) {
  const { annotations = {}, resourceVersion = '' } = lease?.metadata ?? {};
  return {
    stored: annotations[targetAnnotation],
    question: annotations[questionAnnotation],
    answered: annotations[answeredAnnotation],
    replaced: annotations[replacedAnnotation]?.split(' ') ?? [],
    stopped: annotations[stoppedAnnotation],
    resourceVersion,
  };
}

type LeaseState = ReturnType<typeof readLease>;

/**
 * @param timeoutMilliseconds for how long a replica that has not said that it stopped may be silent
 */
export function createCompetingTargets(
  clock: Pick<Clock, 'monotonic'>,
  timeoutMilliseconds: number,
  onWarning: (text: string) => void,
) {
  /**
   * This replica's target, once it has had its turn: the Lease has held it, or the replica in
   * charge has answered it.
   */
  let announcedTarget: string | undefined;
  let standby: Standby | undefined;
  let isInCharge = true;
  let abandoned: string | undefined;
  let mayHaveCompetitors = false;
  /** The replaced targets, for a Lease that has to be created again. */
  let remembered: readonly string[] = [];

  function beginStandby(activeTarget: string): Standby {
    const observeSilence = measureSilence(clock, answerMilliseconds);
    return {
      activeTarget,
      observeSilence,
      pause: shortestPauseMilliseconds,
      askAt: clock.monotonic(),
      hasWarned: false,
    };
  }

  /** Whether this replica may plan for its target without asking. */
  function mayPlan({ stored, answered, replaced }: LeaseState, own: string): boolean {
    if (stored === own) return true;
    // Deleting the Lease does not bring a replaced target back.
    if (announcedTarget === own) return stored === undefined && isInCharge;
    const isNewTarget = !replaced.includes(own) && answered !== own;
    return isNewTarget || stored === announcedTarget;
  }

  /**
   * How long the replica in charge may be silent before it counts as gone. One that has answered,
   * and has not said that it stopped, may only be cut off. Its nodes must not be updated twice for
   * that.
   */
  function chooseSilenceTimeout({ stored, answered, stopped }: LeaseState, own: string): number {
    if (announcedTarget !== own && stored === stopped) return afterStopMilliseconds;
    return Math.max(answerMilliseconds, answered === undefined ? 0 : timeoutMilliseconds);
  }

  function warnOnce(waiting: Standby, own: string): void {
    if (waiting.hasWarned) return;
    waiting.hasWarned = true;
    const next =
      announcedTarget === own
        ? `. To return to ${own}, stop the other replica and restart this one`
        : ', and waits for its answer';
    onWarning(
      `another replica has changed the target from ${own} to ${waiting.activeTarget}; this one stands by${next}`,
    );
  }

  return {
    isStandingBy: (): boolean => !isInCharge,

    /** The target of a replica that is gone, and has left its rollout unfinished. */
    abandonedTarget: (): string | undefined => abandoned,

    /** What this replica changes in the Lease's annotations when it stops. */
    resignation(): Changes | undefined {
      if (!isInCharge || announcedTarget === undefined) return undefined;
      return mayHaveCompetitors
        ? { [answeredAnnotation]: null, [stoppedAnnotation]: announcedTarget }
        : undefined;
    },

    /** Notes that this replica has written its target. */
    stored: (own: string): void => {
      announcedTarget = own;
    },

    /** Notes that the question is written. */
    asked(own: string): void {
      if (standby === undefined) return;
      standby.askedWith = own;
      standby.askAt = clock.monotonic() + standby.pause;
      standby.pause = Math.min(2 * standby.pause, longestPauseMilliseconds);
    },

    /** What the replica in charge has to change in the Lease's annotations. Null removes one. */
    annotationsFor(lease: KubeObject | undefined, own: string): Changes {
      const { stored = own, question, answered, replaced, stopped } = readLease(lease);
      const answer = stored === own ? (question ?? answered) : undefined;
      const earlier = replaced.length > 0 ? replaced : remembered;
      remembered = [...new Set([...earlier, stored])]
        .filter((each) => each !== own)
        .slice(-mostReplaced);
      mayHaveCompetitors = remembered.length > 0 || answer !== undefined;
      return {
        ...(question !== undefined && { [questionAnnotation]: null }),
        ...(stopped !== undefined && { [stoppedAnnotation]: null }),
        ...(answer !== answered && { [answeredAnnotation]: answer ?? null }),
        ...(remembered.join(' ') !== replaced.join(' ') && {
          [replacedAnnotation]: remembered.join(' ') || null,
        }),
      };
    },

    /** What to do after reading the Lease. With an `abandonedTarget`, the plan only reports. */
    decide(
      lease: KubeObject | undefined,
      own: string,
      isUnfinished: boolean,
    ): 'plan' | 'ask' | 'wait' {
      const leaseState = readLease(lease);
      const { stored, question, resourceVersion } = leaseState;
      abandoned = undefined;
      const hasAnswer =
        standby?.askedWith === own && question === undefined && stored !== undefined;
      if (stored === own || hasAnswer) announcedTarget = own;
      if (mayPlan(leaseState, own)) {
        standby = undefined;
        isInCharge = true;
        return 'plan';
      }
      standby ??= beginStandby(stored ?? own);
      standby.activeTarget = stored ?? standby.activeTarget;
      // A replica in charge would create a missing Lease again, so that is a question too.
      const isAwaited = question !== undefined || stored === undefined;
      const silence = isAwaited ? standby.observeSilence(resourceVersion) : 0;
      const isGone = silence >= chooseSilenceTimeout(leaseState, own);
      const takesOver = isGone && announcedTarget !== own;
      if (takesOver && !isInCharge && standby.hasWarned) {
        onWarning(
          `the replica with the target ${stored} no longer answers; this one goes on with ${own}`,
        );
      }
      isInCharge = takesOver;
      if (takesOver) return 'plan';
      if (announcedTarget === own || silence >= afterStopMilliseconds) warnOnce(standby, own);
      if (isGone && (isUnfinished || stored === undefined)) abandoned = standby.activeTarget;
      if (abandoned !== undefined) return 'plan';
      if (isGone && !standby.isAlone) {
        onWarning(
          `the replica with the target ${stored} is gone, so none is active; start it again, or restart this one for ${own}`,
        );
      }
      standby.isAlone = isGone;
      return !isAwaited && clock.monotonic() >= standby.askAt ? 'ask' : 'wait';
    },
  };
}

export type CompetingTargets = ReturnType<typeof createCompetingTargets>;
