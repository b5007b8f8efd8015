// The support table and each package's `engines` are written from support.json. Its
// `oldestApiServer` is the release on which the suite `oldest-kubernetes` runs. To raise it, choose
// one that conda-forge has as `kubernetes-server` and `kubernetes-client`, and then run
// `npm run generate`.
import { readdirSync } from 'node:fs';
import { portedFile, readPorted } from './ported-logic.js';
import { inRoot, pinnedVersion, read, type Report, staleMentions, write } from './repository.js';

/**
 * The versions that we test with, oldest first. Tests, generators and docs/reference/support.md all
 * take them from support.json.
 */
export interface Support {
  /** One patch of each minor whose declared features we know. */
  readonly kubernetes: readonly string[];
  /** The releases whose fields we accept. Rules follow the last one. */
  readonly gardener: readonly string[];
  /** One version of each major, for `npm run check -- node-matrix`. */
  readonly node: readonly string[];
  /** The release for `npm run e2e -- --oldest`. conda-forge must have it. */
  readonly oldestApiServer: string;
  readonly oldestNode: string;
  readonly oldestTypeScript: string;
}

const supportFile = 'tools/upkeep/support.json';
const page = 'docs/reference/support.md';
const tablePlace = /(?<=<!-- support table: .* -->\n)[^]*(?=<!-- end of support table -->)/;
export const gardenerModule = 'tests/oracle/go/gardener';
export const machineControllerManager = 'github.com/gardener/machine-controller-manager';

export const readSupport = (): Support => JSON.parse(read(supportFile)) as Support;
export const minorOf = (version: string): string => /\d+\.\d+/.exec(version)?.[0] ?? version;
export const compareVersions = (a: string, b: string): number =>
  a.localeCompare(b, 'en', { numeric: true });
const majorOf = (version: string): number => Number.parseInt(version, 10);
const range = (versions: readonly string[]): string =>
  `${minorOf(versions[0] ?? '')} to ${minorOf(versions.at(-1) ?? '')}`;

function renderTable({
  kubernetes,
  gardener,
  node,
  oldestApiServer,
  oldestNode,
  oldestTypeScript,
}: Support): string {
  const history = read('packages/validation/src/model/feature-history.generated.ts');
  const oldestMinor = Number(/oldestMinor = (\d+)/.exec(history)?.[1]);
  const newestMinor = Number(/newestMinor = (\d+)/.exec(history)?.[1]);
  // The history begins with the oldest version of a worker pool, which is three minors before that
  // of a control plane.
  const controlPlanes = [`1.${oldestMinor + 3}`, `1.${newestMinor}`];
  const server = pinnedVersion('tests/cluster/control-plane/go/go.mod', 'k8s.io/kubernetes').slice(
    1,
  );
  const manager = pinnedVersion(`${gardenerModule}/go.mod`, machineControllerManager).slice(1);
  const newestGardener = gardener.at(-1)?.slice(1) ?? '';
  const { devDependencies } = JSON.parse(read('package.json')) as {
    readonly devDependencies: { readonly typescript: string };
  };
  const rows = [
    ['Component', 'Supported', 'Tested with'],
    ['---', '---', '---'],
    [
      'Kubernetes, in Shoots',
      `${range(controlPlanes)}, worker pools from 1.${oldestMinor}`,
      `Gardener ${newestGardener}`,
    ],
    ['Kubernetes, API server', range([oldestApiServer, server]), `${oldestApiServer}, ${server}`],
    ['Kubernetes, declared features', range(kubernetes), kubernetes.join(', ')],
    ['Gardener', minorOf(newestGardener), newestGardener],
    [
      'Gardener, only to validate Shoots',
      range(gardener),
      `schemas of ${gardener.length} releases`,
    ],
    ['machine-controller-manager', minorOf(manager), manager],
    ['Node', `${oldestNode} or newer`, node.map(majorOf).join(', ')],
    [
      'TypeScript',
      `${oldestTypeScript} or newer`,
      `${oldestTypeScript}, ${minorOf(devDependencies.typescript)}`,
    ],
  ];
  return `\n${rows.map((row) => `| ${row.join(' | ')} |\n`).join('')}\n`;
}

/** The files that follow from support.json. */
export function supportFiles(
  support: Support,
): readonly { readonly path: string; readonly text: string }[] {
  if (!tablePlace.test(read(page))) {
    throw new Error(`${page} has lost the comments around its table.`);
  }
  const packages = readdirSync(inRoot('packages')).filter((name) => !name.startsWith('.'));
  const manifests = ['package.json', ...packages.map((name) => `packages/${name}/package.json`)];
  return [
    { path: page, text: read(page).replace(tablePlace, renderTable(support)) },
    ...manifests.map((path) => ({
      path,
      text: read(path).replace(/(?<="node": ">=)[\d.]+/, support.oldestNode),
    })),
  ];
}

export function writeSupport(support: Support): void {
  const lines = Object.entries(support).map(
    ([key, value]) => `  "${key}": ${JSON.stringify(value).replaceAll(',', ', ')}`,
  );
  write(supportFile, `{\n${lines.join(',\n')}\n}\n`);
  for (const { path, text } of supportFiles(support)) if (read(path) !== text) write(path, text);
}

/**
 * Where the Go modules and the ported logic disagree with support.json. Needs neither Go nor the
 * network.
 */
export function supportProblems(support: Support): readonly string[] {
  const pins = {
    gardener: pinnedVersion(`${gardenerModule}/go.mod`, 'github.com/gardener/gardener'),
    kubernetes: pinnedVersion(
      'tests/oracle/go/features/go.mod',
      'k8s.io/component-helpers',
    ).replace(/^v0/, '1'),
  };
  return [
    ...(['gardener', 'kubernetes'] as const)
      .filter((name) => support[name].at(-1) !== pins[name])
      .map(
        (name) =>
          `the oracle uses ${name} ${pins[name]}, unlike ${supportFile}: run \`npm run upkeep -- ${name} ${pins[name]}\``,
      ),
    ...support.kubernetes
      .filter((version) => readPorted()[minorOf(version)]?.library !== version.replace(/^1/, 'v0'))
      .map(
        (version) =>
          `${portedFile} lacks the logic of Kubernetes ${version}: run \`npm run upkeep -- kubernetes ${version}\` to see what to port`,
      ),
  ];
}

export type SupportFlags = Readonly<
  Partial<Record<'node' | 'oldest-node' | 'oldest-typescript', string>>
>;

export function withFlags(support: Support, flags: SupportFlags): Support {
  const { node: added, 'oldest-node': oldestNode = support.oldestNode } = flags;
  const oldestTypeScript = flags['oldest-typescript'] ?? support.oldestTypeScript;
  if (added !== undefined && !/^\d+\.\d+\.\d+$/.test(added)) {
    throw new Error(`--node needs a full version such as 24.1.0, not "${added}".`);
  }
  for (const value of [oldestNode, oldestTypeScript]) {
    if (!/^\d+\.\d+$/.test(value)) {
      throw new Error(
        `The oldest version needs a major and a minor such as 22.12, not "${value}".`,
      );
    }
  }
  if (added !== undefined && compareVersions(added, oldestNode) < 0) {
    throw new Error(`Node ${added} is older than ${oldestNode}.`);
  }
  const byMajor = new Map(
    [...support.node, ...(added === undefined ? [] : [added])].map((version) => [
      majorOf(version),
      version,
    ]),
  );
  const node = [...byMajor.values()]
    .filter((version) => compareVersions(version, oldestNode) >= 0)
    .sort(compareVersions);
  if (majorOf(node[0] ?? '') !== majorOf(oldestNode)) {
    throw new Error(`Node ${oldestNode} would be untested. Add a version with --node.`);
  }
  return { ...support, node, oldestNode, oldestTypeScript };
}

/**
 * Changes the versions of Node and TypeScript; without flags, only rewrites what follows from
 * support.json.
 */
export function changeSupport(flags: SupportFlags): Report {
  const before = readSupport();
  const after = withFlags(before, flags);
  writeSupport(after);
  const dropped = (['oldestNode', 'oldestTypeScript'] as const).filter(
    (key) => compareVersions(after[key], before[key]) > 0,
  );
  return {
    done: [`${page} and the engines of all packages match ${supportFile}.`],
    decisions: [
      ...(Object.keys(flags).length > 0
        ? ['Run `npm run check -- node-matrix` and `npm run check -- release --all`.']
        : []),
      ...(dropped.length > 0
        ? ['Dropping a version is a breaking change: add a changeset for every package.']
        : []),
      ...(dropped.includes('oldestNode')
        ? [
            'Check the Node version in the Dockerfile, tsup.base.ts, scripts and .github.',
            ...staleMentions(before.oldestNode),
          ]
        : []),
    ],
  };
}
