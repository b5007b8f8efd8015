import type { InPlaceFlags } from '@gardener-inplace/worker-pool';
import { noFlags } from '@gardener-inplace/worker-pool/internal';

/**
 * What one run has to do, as names: contents come from the config of the run. Small enough for the
 * journal, and pure data.
 */
export interface Plan {
  /** The changes that need a drain. */
  readonly flags: InPlaceFlags;
  readonly files: { readonly changed: readonly string[]; readonly removed: readonly string[] };
  readonly units: {
    /** Unit file, drop-ins and enablement are written again. */
    readonly changed: readonly TouchedUnit[];
    readonly removed: readonly TouchedUnit[];
    readonly removedDropIns: readonly { readonly unit: string; readonly dropIn: string }[];
    readonly commands: readonly UnitCommand[];
  };
  /**
   * Present if containerd is configured. `registries` names every registry whose hosts.toml is to
   * be written or removed.
   */
  readonly containerd?: { readonly registries: readonly string[] };
  /** The agent's own unit, binary or config changes: its supervisor must start it again. */
  readonly restartsAgent: boolean;
}

/** A systemd unit that a plan writes or removes, with the names of its drop-ins. */
export interface TouchedUnit {
  readonly name: string;
  /** Came with content, so the unit file is ours; otherwise only the drop-ins were. */
  readonly isOurs: boolean;
  readonly dropIns: readonly string[];
}

/** A restart or stop that a plan asks of systemd once the files are written. */
export interface UnitCommand {
  readonly unit: string;
  readonly command: 'restart' | 'stop';
}

export const emptyPlan: Plan = {
  flags: noFlags,
  files: { changed: [], removed: [] },
  units: { changed: [], removed: [], removedDropIns: [], commands: [] },
  restartsAgent: false,
};

/** The changes that need a drained node, in words for logs and users. */
export const describeDisruptions = ({
  operatingSystem,
  kubelet,
  certificateAuthoritiesRotation: ca,
  serviceAccountKeyRotation,
}: InPlaceFlags): readonly string[] =>
  Object.entries({
    'operating system': operatingSystem,
    'kubelet minor version': kubelet.minorVersion,
    'kubelet configuration': kubelet.config,
    'CPU manager policy': kubelet.cpuManagerPolicy,
    'certificate authorities': ca.kubelet || ca.nodeAgent,
    'service account key': serviceAccountKeyRotation,
  }).flatMap(([name, isSet]) => (isSet ? [name] : []));

export const touchesKubelet = ({ flags: { kubelet } }: Plan): boolean =>
  kubelet.minorVersion || kubelet.config || kubelet.cpuManagerPolicy;

/** Why a config cannot be carried out; nothing of it is applied. */
export interface PlanProblem {
  readonly code: string;
  readonly detail: string;
}
