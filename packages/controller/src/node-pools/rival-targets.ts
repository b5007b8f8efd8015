// While their Deployment rolls, replicas disagree about the target. The target that was set last wins: each replica writes its own to the
// Lease once, and stands by if another replica replaces it. From time to time it then writes a question to the Lease, which the replica in
// charge removes. If the question stays for too long, that replica is taken to be gone.
import type { Clock, KubeObject } from '@gardener-inplace/kube-runtime';
import { measureSilence } from './silence.js';

/** Lease annotation, set by `runNodeRollout`. The target that the stored state of the rollout belongs to. */
export const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
/**
 * Lease annotation, set by `runNodeRollout`. A standby replica with another target asks whether the active replica still runs. The value
 * is the standby's target.
 */
export const rivalAnnotation = 'inplace.gardener.cloud/nodes-rival-target';
/**
 * Lease annotation, set by `runNodeRollout`. The last `nodes-rival-target` that the active replica answered. A process that starts with
 * this target is a replaced replica, so it stands by. The active replica removes the annotation when it stops.
 */
export const answeredAnnotation = 'inplace.gardener.cloud/nodes-answered-target';

/** The replica in charge reads the Lease every 10 seconds. */
const answerMilliseconds = 60_000;
const shortestPauseMilliseconds = 15_000;
const longestPauseMilliseconds = 4 * 60_000;

interface Standby {
  readonly silenceOf: ReturnType<typeof measureSilence>;
  pause: number;
  askAt: number;
  /** The question is still in the Lease, and its time is up. */
  isUnanswered: boolean;
}

/** @param timeoutMilliseconds for how long a replica that has not said that it stopped may be silent */
export function createRivalTargets(clock: Pick<Clock, 'monotonic'>, timeoutMilliseconds: number, onWarning: (text: string) => void) {
  /** This replica's target, once the Lease has held it. */
  let stated: string | undefined;
  let standby: Standby | undefined;
  let hasRival = false;

  function beginStandby(stored: string, own: string): Standby {
    onWarning(`another replica has changed the target from ${own} to ${stored}; this one stands by for as long as the other runs`);
    return {
      silenceOf: measureSilence(clock, answerMilliseconds),
      pause: shortestPauseMilliseconds,
      askAt: clock.monotonic(),
      isUnanswered: false,
    };
  }

  return {
    isStandingBy: (): boolean => standby !== undefined && !standby.isUnanswered,

    /** Whether this replica is in charge while another stands by. */
    hasRival: (): boolean => hasRival,

    /** Notes that this replica has written its target. */
    stored: (own: string): void => void (stated = own),

    /** Notes that the question is written. */
    asked(): void {
      if (standby === undefined) return;
      standby.askAt = clock.monotonic() + standby.pause;
      standby.pause = Math.min(2 * standby.pause, longestPauseMilliseconds);
    },

    /** What the replica in charge has to change in the Lease's annotations. Null removes one. */
    annotationsFor(lease: KubeObject | undefined, own: string): Readonly<Record<string, string | null>> {
      const { annotations = {} } = lease?.metadata ?? {};
      const question = annotations[rivalAnnotation];
      const answered = annotations[targetAnnotation] === own ? (question ?? annotations[answeredAnnotation]) : undefined;
      return {
        ...(question !== undefined && { [rivalAnnotation]: null }),
        ...(answered !== annotations[answeredAnnotation] && { [answeredAnnotation]: answered ?? null }),
      };
    },

    /** What to do after reading the Lease. */
    decide(lease: KubeObject | undefined, own: string): 'plan' | 'ask' | 'wait' {
      const { annotations = {}, resourceVersion = '' } = lease?.metadata ?? {};
      const stored = annotations[targetAnnotation];
      if (stored === own) stated = own;
      const answered = annotations[answeredAnnotation];
      const hasAsked = annotations[rivalAnnotation] !== undefined;
      hasRival = stored === own && (hasAsked || answered !== undefined);
      if (answered === own) stated ??= own;
      const mayReplace = stated !== own;
      if (stored === undefined || stored === own || mayReplace) {
        standby = undefined;
        return 'plan';
      }
      standby ??= beginStandby(stored, own);
      // One that has answered, and has not said that it stopped, may only be cut off. Its nodes must not be updated twice for that.
      const limit = Math.max(answerMilliseconds, answered === undefined ? 0 : timeoutMilliseconds);
      const isUnanswered = hasAsked && standby.silenceOf(resourceVersion) >= limit;
      if (isUnanswered && !standby.isUnanswered)
        onWarning(`the replica with the target ${stored} no longer answers; this one goes on with ${own}`);
      standby.isUnanswered = isUnanswered;
      if (isUnanswered) return 'plan';
      return !hasAsked && clock.monotonic() >= standby.askAt ? 'ask' : 'wait';
    },
  };
}

export type RivalTargets = ReturnType<typeof createRivalTargets>;
