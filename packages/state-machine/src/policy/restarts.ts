import type { Pod } from '@gardener-inplace/api';

type ApiStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number];

export interface ContainerStatus extends ApiStatus {
  readonly restartCount?: number;
  readonly lastState?: { readonly terminated?: { readonly finishedAt?: string } };
}

/** When a container last exited, if it has done so repeatedly. The kubelet backs off from the second restart on. */
export const lastCrashOf = ({ restartCount = 0, lastState }: ContainerStatus): string | undefined =>
  restartCount > 1 ? lastState?.terminated?.finishedAt : undefined;
