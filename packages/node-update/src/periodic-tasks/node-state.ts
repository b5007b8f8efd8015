import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { mustFinish } from '../decide/next.js';
import { readJournal } from '../journal/journal-file.js';
import { emptyJournal } from '../journal/journal.js';
import { readApplied } from '../journal/last-applied.js';
import type { FileSystem } from '../ports.js';

/** Whether each unit should run. Units about which the config says neither are left out. */
export type ExpectedUnits = ReadonlyMap<string, boolean>;

/** What the checks have to know of the agent's other work. */
export interface NodeState {
  /**
   * An in-place update has begun and not ended. The journal knows this across restarts and reboots.
   */
  readonly isUpdating: () => Promise<boolean>;
  /** A config is partly applied, with or without an update. */
  readonly isApplying: () => Promise<boolean>;
  /** `undefined` until a config was applied. */
  readonly expectedUnits: () => Promise<ExpectedUnits | undefined>;
}

export function createNodeState(files: FileSystem): NodeState {
  // No update goes on without its journal. The reconciliation reports that; the checks continue.
  const journal = () => readJournal(files).catch(() => emptyJournal);
  let known: { readonly key: string; readonly units: ExpectedUnits } | undefined;
  return {
    isUpdating: async () => mustFinish(await journal()),
    isApplying: async () => (await journal()).run?.finished === false,
    expectedUnits: async () => {
      // Parsing a config is costly. Its checksum is not enough as a key, because the file is
      // written before the journal.
      const key = JSON.stringify(await journal());
      if (known?.key === key) return known.units;
      const config = await readApplied(files);
      if (config === undefined || 'code' in config) return undefined;
      const units = deriveExpectedUnits(config);
      known = { key, units };
      return units;
    },
  };
}

export function deriveExpectedUnits(config: OperatingSystemConfig): ExpectedUnits {
  const units = new Map<string, boolean>(
    config.spec?.criConfig?.name === 'containerd' ? [['containerd.service', true]] : [],
  );
  for (const { name, enable, command, content, dropIns } of mergeUnits(config)) {
    // A template has no state. A unit that is stopped but enabled runs again after a boot, so
    // either state is right.
    if (name.includes('@.') || (command === 'stop' && enable !== false)) units.delete(name);
    else if (typeof enable === 'boolean') units.set(name, enable);
    else if (typeof content === 'string' || (dropIns?.length ?? 0) > 0) units.set(name, true);
  }
  return units;
}
