import type { Call, CallAnswer } from '../../../src/index.js';
import type { Rollout } from '../health/rollouts.js';

export const url = 'https://ceph.example/secret-path';

/** Makes the calls of a rollout as `Call` asks for, once a minute at most. */
export class Caller {
  /** Each hook that was called, as `name event node othersAway`. */
  readonly hooks: string[] = [];
  /** Whether a call succeeds. Undefined if it hangs. */
  respond: (call: Call) => boolean | undefined = () => true;

  constructor(private readonly pool: Rollout) {
    pool.onRest = () => {
      const answers = Object.fromEntries(
        pool.calls().flatMap((call) => this.answer(call, pool.answers[call.id])),
      );
      const isChanged = JSON.stringify(answers) !== JSON.stringify(pool.answers);
      pool.answers = answers;
      return isChanged;
    };
  }

  /** Lets time pass minute by minute. Returns how many updates have started. */
  watch(minutes: number): number {
    for (let left = minutes; left > 0; left -= 1) this.pool.after(1);
    return this.pool.after(0);
  }

  private answer(
    call: Call,
    last: CallAnswer | undefined,
  ): readonly (readonly [string, CallAnswer])[] {
    const at = this.pool.time();
    const isOk = last?.at === at ? undefined : this.respond(call);
    if (isOk === undefined) return last === undefined ? [] : [[call.id, last]];
    if (call.kind === 'hook') {
      this.hooks.push(`${call.name} ${call.outcome ?? call.when} ${call.node} ${call.othersAway}`);
    }
    return [[call.id, { isOk, detail: isOk ? 'answered 200' : 'answered 503', at }]];
  }
}
