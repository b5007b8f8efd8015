import { type Edit, type Path, type Table, asTable, valueAt } from './table.js';
import { criPlugin, mayBeRelease1, runtimePlugin, readConfigVersion } from './versions.js';

export const runcType = 'io.containerd.runc.v2';
const legacyType = 'io.containerd.runtime.v1.linux';

interface Runtimes {
  /** Of the plugin's table. */
  readonly place: Path;
  readonly defaultName: string;
  readonly tables: Table;
  /**
   * containerd 2.x merges the file's runtimes with its built-in runc. 1.x replaces that, even by a
   * table without a type.
   */
  readonly hasBuiltInRunc: boolean;
}

function readRuntimes(config: Table, release: string | undefined): Runtimes {
  const place = ['plugins', readConfigVersion(config, release) < 3 ? criPlugin : runtimePlugin];
  const { default_runtime_name: name, runtimes } = asTable(
    valueAt(config, [...place, 'containerd']),
  );
  const hasBuiltInRunc = runtimes === undefined || !mayBeRelease1(config, release);
  return {
    place,
    defaultName: typeof name === 'string' ? name : 'runc',
    tables: asTable(runtimes),
    hasBuiltInRunc,
  };
}

const runtimeTypeOf = ({ tables, hasBuiltInRunc }: Runtimes, name: string): unknown =>
  valueAt(tables, [name, 'runtime_type']) ??
  (name === 'runc' && hasBuiltInRunc ? runcType : undefined);

export interface RuntimeNeeds {
  /** The pool's cgroup driver. Undefined leaves it alone. */
  readonly isSystemd: boolean | undefined;
  /** What the pool's `plugins` set. It takes precedence over the cgroup driver. */
  readonly explicit: Table;
  /** Pods start without the optional edits, so those are no reason to restart containerd. */
  readonly withOptionalEdits: boolean;
}

/**
 * Gives runc, and wrappers of it such as NVIDIA's, a type and the cgroup driver. See
 * containerd/containerd#6964.
 */
export function runtimeEdits(
  config: Table,
  release: string | undefined,
  needs: RuntimeNeeds,
): readonly Edit[] {
  const { isSystemd, explicit, withOptionalEdits } = needs;
  const runtimes = readRuntimes(config, release);
  const { place, defaultName, tables } = runtimes;
  const isUsed = (name: string): boolean =>
    withOptionalEdits || name === defaultName || name === 'runc';
  const names = new Set([
    ...Object.keys(tables),
    ...(defaultName === 'runc' && !runtimes.hasBuiltInRunc ? ['runc'] : []),
  ]);
  const edits = [...names].filter(isUsed).flatMap((name): readonly Edit[] => {
    const path = [...place, 'containerd', 'runtimes', name];
    const type = runtimeTypeOf(runtimes, name);
    const isRunc = type
      ? type === runcType || type === 'io.containerd.runc.v1'
      : name === 'runc' || valueAt(tables, [name, 'options', 'BinaryName']) !== undefined;
    if (!isRunc) return [];
    const driver = [...path, 'options', 'SystemdCgroup'];
    const isDriverRight =
      isSystemd === undefined || (valueAt(config, driver) ?? false) === isSystemd;
    return [
      ...(withOptionalEdits || !type
        ? [[[...path, 'runtime_type'], () => type || runcType] as const]
        : []),
      ...(isDriverRight || valueAt(explicit, driver) !== undefined
        ? []
        : [[driver, () => isSystemd] as const]),
    ];
  });
  if (!mayBeRelease1(config, release)) return edits;
  // Only the legacy runtime reads this key. With any other, the CRI plugin of 1.x does not start if
  // it is true.
  const isLegacy = runtimeTypeOf(runtimes, defaultName) === legacyType;
  return [
    ...edits,
    [
      [...place, 'systemd_cgroup'],
      (present) => (isLegacy ? (isSystemd ?? present) : present && false),
    ],
  ];
}

/** @throws Error if no pod can start with the default runtime */
export function checkDefaultRuntime(config: Table, release: string | undefined): void {
  const runtimes = readRuntimes(config, release);
  if (!runtimeTypeOf(runtimes, runtimes.defaultName)) {
    throw new Error(
      `the default runtime "${runtimes.defaultName}" has no table with a runtime_type`,
    );
  }
}
