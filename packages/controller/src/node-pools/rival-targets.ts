// Replicas disagree about the target while their Deployment rolls. The target that was set last wins: a replica writes its own to the
// Lease once, and stands by if another replaces it. It asks in the Lease whether that other one is alive, and goes on if nobody answers.
import type { Clock, KubeObject } from '@gardener-inplace/kube-runtime';
import { measureSilence } from './silence.js';

/** The record is opaque, so its target is stored beside it. */
export const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
/** The target of a replica that stands by. The one in charge answers by removing it. */
export const rivalAnnotation = 'inplace.gardener.cloud/nodes-rival-target';

/** The target of a replica that did not answer. If it was only cut off, it takes the pool back. */
const displacedAnnotation = 'inplace.gardener.cloud/nodes-displaced-target';

/** The replica in charge reads the Lease every 10 seconds. */
const answerMilliseconds = 60_000;
const shortestPauseMilliseconds = 15_000;
const longestPauseMilliseconds = 4 * 60_000;

interface Standby {
  readonly silenceOf: ReturnType<typeof measureSilence>;
  pause: number;
  askAt: number;
}

export function createRivalTargets(clock: Pick<Clock, 'monotonic'>, onWarning: (text: string) => void) {
  /** This replica's target, once the Lease has held it. */
  let stated: string | undefined;
  let standby: Standby | undefined;
  /** The target that this replica is about to replace for lack of an answer. */
  let displaced: string | undefined;

  function beginStandby(stored: string, own: string): Standby {
    onWarning(`another replica has changed the target from ${own} to ${stored}; this one stands by for as long as the other runs`);
    return { silenceOf: measureSilence(clock, answerMilliseconds), pause: shortestPauseMilliseconds, askAt: clock.monotonic() };
  }

  return {
    isStandingBy: (): boolean => standby !== undefined,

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
      const isReplacing = annotations[targetAnnotation] !== own;
      return {
        ...(annotations[rivalAnnotation] !== undefined && { [rivalAnnotation]: null }),
        ...(isReplacing && annotations[displacedAnnotation] !== displaced && { [displacedAnnotation]: displaced ?? null }),
      };
    },

    /** What to do after reading the Lease. */
    decide(lease: KubeObject | undefined, own: string): 'plan' | 'ask' | 'wait' {
      const { annotations = {}, resourceVersion = '' } = lease?.metadata ?? {};
      const stored = annotations[targetAnnotation];
      if (stored === own) stated = own;
      if (stored !== displaced) displaced = undefined;
      const mayReplace = stated !== own || annotations[displacedAnnotation] === own;
      if (stored === undefined || stored === own || mayReplace) {
        standby = undefined;
        return 'plan';
      }
      standby ??= beginStandby(stored, own);
      if (annotations[rivalAnnotation] === undefined) return clock.monotonic() >= standby.askAt ? 'ask' : 'wait';
      if (standby.silenceOf(resourceVersion) < answerMilliseconds) return 'wait';
      onWarning(`the replica with the target ${stored} no longer answers; this one goes on with ${own}`);
      stated = undefined;
      displaced = stored;
      standby = undefined;
      return 'plan';
    },
  };
}

export type RivalTargets = ReturnType<typeof createRivalTargets>;
