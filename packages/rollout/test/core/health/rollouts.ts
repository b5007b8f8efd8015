import { Conducted, Controlled } from '../../stories/gardener-pools.js';
import { unready } from '../../stories/world.js';

export { Conducted, Controlled };
export {
  first,
  fourth,
  gpus,
  notReady,
  podOf,
  ready,
  type Rollout,
  second,
  third,
  unready,
} from '../../stories/world.js';

export const exited = (exitCode: number, finishedAt?: string) => ({
  restartCount: 9,
  lastState: { terminated: { exitCode, finishedAt } },
});
export const backedOff = (exitCode: number) => ({
  ...unready,
  containerStatuses: [
    { ...exited(exitCode), ready: false, state: { waiting: { reason: 'CrashLoopBackOff' } } },
  ],
});

export const planners = [
  ['the conductor', Conducted],
  ['the controller', Controlled],
] as const;
