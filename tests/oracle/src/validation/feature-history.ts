import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The Kubernetes minors in which a feature gate, admission plugin or API was added, removed and
 * locked; 0 for none.
 */
interface Feature {
  readonly name: string;
  readonly added: number;
  readonly removed: number;
  readonly locked: number;
  readonly lockedTo: boolean;
}

export interface FeatureHistory {
  /** Of control planes, in ascending order. */
  readonly minors: readonly number[];
  readonly tables: Readonly<
    Record<'featureGates' | 'admissionPlugins' | 'apis', readonly Feature[]>
  >;
}

const featuresIn = (source: string): readonly Feature[] =>
  [...source.matchAll(/^\s+"([^"]+)":\s+(\{.*\}),/gm)].map(([, name = '', facts = '']) => {
    const minor = (event: string): number =>
      Number(new RegExp(`${event}InVersion: "1\\.(\\d+)`).exec(facts)?.[1] ?? 0);
    return {
      name,
      added: minor('Added'),
      removed: minor('Removed'),
      locked: minor('Default'),
      lockedTo: facts.includes('LockedValue: true'),
    };
  });

/**
 * Reads the history from the Gardener release that the oracle is built with. Gardener does not
 * export it. Needs Go.
 */
export function readFeatureHistory(): FeatureHistory {
  const module = execFileSync('go', ['mod', 'download', '-json', 'github.com/gardener/gardener'], {
    cwd: new URL('../../go/gardener', import.meta.url),
    env: { ...process.env, GOTOOLCHAIN: 'auto', GOWORK: 'off' },
    encoding: 'utf8',
  });
  const read = (file: string): string =>
    readFileSync(
      join((JSON.parse(module) as { Dir: string }).Dir, 'pkg/utils/validation', file),
      'utf8',
    );
  return {
    minors: [...read('kubernetesversion/version.go').matchAll(/^\s+"1\.(\d+)",/gm)].map(
      ([, minor]) => Number(minor),
    ),
    tables: {
      featureGates: featuresIn(read('features/featuregates.go')),
      admissionPlugins: featuresIn(read('admissionplugins/admissionplugins.go')),
      apis: featuresIn(read('apigroups/apigroups.go')),
    },
  };
}

/** A pool may be three minors behind its control plane. */
const knownMinors = ({ minors }: FeatureHistory) => ({
  oldest: Math.min(...minors) - 3,
  newest: Math.max(...minors),
});

/**
 * One row for all names with the same history. Names that every known minor accepts with any value
 * are left out.
 */
function rowsOf(features: readonly Feature[], oldest: number): readonly string[] {
  const rows = new Map<string, string[]>();
  for (const { name, added, removed, locked, lockedTo } of features) {
    const history = [
      added > oldest ? added : 0,
      removed,
      ...(locked > 0 ? [locked, lockedTo] : []),
    ].join(', ');
    if (history !== '0, 0') rows.set(history, [...(rows.get(history) ?? []), name]);
  }
  return [...rows]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([history, names]) => `  ['${names.sort().join(' ')}', ${history}],`);
}

/** The module that the rules V-SHOOT-54 and 63 read. */
export function renderFeatureHistory(history: FeatureHistory, release: string): string {
  const { oldest, newest } = knownMinors(history);
  return [
    `// Generated for Gardener ${release} by \`node tests/oracle/dist/validation/write-feature-history.js\`. Do not edit.`,
    '',
    '/** Names, separated by spaces, with the Kubernetes minors that added, removed and locked them; 0 for none. */',
    'export type History = readonly (readonly [names: string, added: number, removed: number, locked?: number, lockedTo?: boolean])[];',
    '',
    `export const oldestMinor = ${oldest};`,
    `export const newestMinor = ${newest};`,
    '',
    ...Object.entries(history.tables).flatMap(([table, features]) => [
      `export const ${table}: History = [`,
      ...rowsOf(features, oldest),
      '];',
      '',
    ]),
    '/** The other known names. */',
    'export const alwaysSupported = {',
    ...Object.entries(history.tables).map(([table, features]) => {
      const names = features
        .filter((feature) => rowsOf([feature], oldest).length === 0)
        .map(({ name }) => name);
      return `  ${table}: '${names.sort().join(' ')}',`;
    }),
    '};',
    '',
  ].join('\n');
}
