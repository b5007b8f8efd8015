// What some measurements need of the machine. Each function says what is missing, if anything.
import { existsSync } from 'node:fs';
import { findControlPlane, findGo } from '@gardener-inplace-tests/cluster/control-plane';

export function lacksGo(): string | undefined {
  const go = findGo();
  return go.ok ? undefined : go.reason;
}

export const lacksControlPlane = (): string | undefined =>
  findControlPlane().from === 'binaries'
    ? undefined
    : 'it needs a control plane: run `npm run control-plane`, and unset KUBECONFIG';

export const lacksProc = (): string | undefined =>
  existsSync('/proc/sys') ? undefined : "it needs Linux's /proc";
