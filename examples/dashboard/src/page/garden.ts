import type { Shoot, ShootSpec, ShootWorker } from '@gardener-inplace/api';
import { shallowRef } from 'vue';
import { storedShoot } from './objects.js';

/** The Shoot as a watch would deliver it. */
export const shoot = shallowRef<Shoot>(storedShoot);

const pending = { AutoInPlaceUpdate: new Set<string>(), ManualInPlaceUpdate: new Set<string>() };
let progress = 100;
let timer: ReturnType<typeof setTimeout> | undefined;

function report(observedGeneration = shoot.value.status?.observedGeneration ?? 0): void {
  const pendingWorkerUpdates = {
    autoInPlaceUpdate: [...pending.AutoInPlaceUpdate],
    manualInPlaceUpdate: [...pending.ManualInPlaceUpdate],
  };
  const lastOperation = {
    type: 'Reconcile',
    state: progress < 100 ? 'Processing' : 'Succeeded',
    progress,
  };
  shoot.value = {
    ...shoot.value,
    status: { observedGeneration, lastOperation, inPlaceUpdates: { pendingWorkerUpdates } },
  };
}

function reconcile(): void {
  progress += 20;
  if (progress === 100) pending.AutoInPlaceUpdate.clear();
  else timer = setTimeout(reconcile, 1000);
  report(shoot.value.metadata?.generation);
}

const formatVersions = (spec: ShootSpec, pool: ShootWorker | undefined): string =>
  `${pool?.machine.image?.version} ${pool?.kubernetes?.version ?? spec.kubernetes.version}`;

/** Stores a new spec and, a moment later, plays Gardener's reconciliation. */
export function updateSpec(spec: ShootSpec): void {
  const { spec: old, metadata } = shoot.value;
  for (const [index, pool] of (spec.provider.workers ?? []).entries()) {
    const { name, updateStrategy = 'AutoRollingUpdate' } = pool;
    const hasChanged =
      formatVersions(spec, pool) !== formatVersions(old, old.provider.workers?.[index]);
    if (hasChanged && updateStrategy !== 'AutoRollingUpdate') pending[updateStrategy].add(name);
  }
  shoot.value = {
    ...shoot.value,
    spec,
    metadata: { ...metadata, generation: (metadata?.generation ?? 0) + 1 },
  };
  progress = 0;
  clearTimeout(timer);
  timer = setTimeout(reconcile, 1000);
}

/** Plays the owner of a manual pool, who selects all of its nodes. */
export function selectNodes(pool: string): void {
  pending.ManualInPlaceUpdate.delete(pool);
  report();
}
