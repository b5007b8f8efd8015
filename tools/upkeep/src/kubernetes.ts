// `npm run upkeep -- kubernetes 1.39` updates the minor's declared features and gates, the Pod and
// Node types, the oracle's Go modules and the support table. It then lists the upstream logic that
// has changed since the releases in ported.json. Port that by hand:
// 1. Add each new feature to packages/declared-features/src/features, and list it in
//    registry/releases.ts. If a feature changed, keep its old behavior in `variants` there.
// 2. Port the other changes behind `isSince`. Large functions often change for other reasons. A
//    helper that does not name declared features is watched only if ported-logic.ts lists it.
// 3. If a feature reads a pod's status, keep that field in drain/pod-reader.ts of rollout.
// 4. Run `npm run check -- oracle features`. `npm run e2e -- declared-features` also compares the
//    plugins, for the minor of the real control plane.
// 5. Run `npm run upkeep -- kubernetes 1.39 --ported` to record the releases.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type ApiField,
  gateDefault,
  readApiFields,
  readFeatures,
  type UpstreamFeature,
} from './go-source.js';
import { logicDecisions, modules, readPorted, writePorted } from './ported-logic.js';
import {
  download,
  goFiles,
  inRoot,
  listing,
  read,
  remember,
  type Report,
  resolveVersion,
  run,
  runTool,
  staleMentions,
  write,
} from './repository.js';
import { compareVersions, minorOf, readSupport, writeSupport } from './support.js';

const { library } = modules;
const featuresFolder = 'nodedeclaredfeatures/features';
const minorsFile = 'packages/declared-features/src/registry/minors.generated.ts';
const oracle = 'tests/oracle/go/features';
const typeFiles = ['packages/api/src/kinds/pod.ts', 'packages/api/src/kinds/node.ts'];

/** The libraries of Kubernetes 1.37.2 have the version v0.37.2. */
const libraryVersion = (kubernetes: string): string => kubernetes.replace(/^1/, 'v0');

/** Replaces or appends one minor in the generated table. */
export function withMinor(
  table: string,
  minor: string,
  features: readonly UpstreamFeature[],
  gatesOn: readonly string[],
): string {
  const rows = features
    .map(({ file: _file, code: _code, ...facts }) => `      ${JSON.stringify(facts)},\n`)
    .join('');
  const block = `  '${minor}': {\n    gatesOn: ${JSON.stringify(gatesOn)},\n    features: [\n${rows}    ],\n  },\n`;
  const existing = new RegExp(`^  '${minor}': \\{\\n[^]*?^  \\},\\n`, 'm');
  const updated = existing.test(table)
    ? table.replace(existing, block)
    : table.replace(/^\};/m, `${block}};`);
  const minors = updated.match(/(?<=^ {2})'1\.\d+'/gm) ?? [];
  return updated
    .replace(/(?<=type Minor = ).*;/, `${minors.join(' | ')};`)
    .replace(/(?<=type NewestMinor = ).*;/, `${minors.at(-1)};`);
}

/** Go code cannot be translated: lists the features that came or went. */
export function featureDecisions(
  before: readonly UpstreamFeature[],
  after: readonly UpstreamFeature[],
): readonly string[] {
  const earlier = new Set(before.map(({ name }) => name));
  const added = after.filter(({ name }) => !earlier.has(name));
  return [
    ...listing(
      'Write when a pod needs these features, in packages/declared-features/src/features. Its tests fail until you do:',
      added
        .filter(({ predicates }) => predicates.length > 0)
        .map(({ name, predicates, file }) => `${name}: ${predicates.join(', ')} (${file})`),
    ),
    ...listing(
      'These features were removed or renamed. Check the code that refers to them by name:',
      [...earlier].filter((name) => !after.some((feature) => feature.name === name)),
    ),
  ];
}

/**
 * The source with the field in its interface; undefined if the interface is not there or the field
 * is not a scalar.
 */
export function withField(
  source: string,
  { struct, name, type }: ApiField,
  comment: string,
): string | undefined {
  const members = new RegExp(`^export interface ${struct} \\{\\n[^]*?(?=^\\})`, 'm').exec(
    source,
  )?.[0];
  if (members === undefined || type === undefined) return undefined;
  if (new RegExp(`^  readonly ${name}\\b`, 'm').test(members)) return source;
  return source.replace(
    members,
    () => `${members}  /** ${comment} */\n  readonly ${name}?: ${type};\n`,
  );
}

/** Our types hold only the fields that we read, so they get the new fields that a feature reads. */
function updateSchemas(from: string, to: string, features: readonly UpstreamFeature[]): Report {
  const fieldsIn = (version: string) =>
    readApiFields(
      readFileSync(
        join(download('k8s.io/api', libraryVersion(version)), 'core/v1/types.go'),
        'utf8',
      ),
    );
  const before = fieldsIn(from);
  const after = fieldsIn(to);
  const structs = new Set([...before.values()].map(({ struct }) => struct));
  const ourTypes = typeFiles.map(read).join('');
  const isOurs = ({ struct }: ApiField): boolean => ourTypes.includes(`interface ${struct} {`);
  const added: string[] = [];
  const needed: string[] = [];
  const others: string[] = [];
  for (const [path, field] of after) {
    if (before.has(path) || !structs.has(field.struct)) continue;
    const reader = features.find(({ code }) => new RegExp(`\\.${field.goName}\\b`).test(code));
    if (reader === undefined) {
      if (isOurs(field)) others.push(path);
      continue;
    }
    const comment = `Since Kubernetes ${minorOf(to)}. See the declared feature \`${reader.name}\`.`;
    const edit = typeFiles
      .map((file) => ({ file, text: withField(read(file), field, comment) }))
      .find(({ text }) => text);
    if (edit?.text) write(edit.file, edit.text);
    (edit ? added : needed).push(`${path} (${reader.name})`);
  }
  if (added.length > 0) runTool('tools/generators', 'main', 'sources');
  const removed = [...before]
    .filter(([path, field]) => !after.has(path) && isOurs(field))
    .map(([path]) => `${path} (removed)`);
  return {
    done: listing('Added to the types and schemas of api:', added),
    decisions: [
      ...listing(
        'Features may read these new fields too. Add what you need to packages/api/src/kinds:',
        needed,
      ),
      ...listing('Decide whether drains or updates depend on these fields:', [
        ...others,
        ...removed,
      ]),
    ],
  };
}

/** go.mod pins the newest minor; each older one has a module file of its own. */
function updateOracle(version: string, newest: string): void {
  const order = compareVersions(minorOf(version), newest);
  if (order > 0) {
    for (const type of ['mod', 'sum']) {
      write(`${oracle}/kubernetes-${newest}.${type}`, read(`${oracle}/go.${type}`));
    }
  }
  const name = order < 0 ? `kubernetes-${minorOf(version)}` : 'go';
  remember(`${oracle}/${name}.mod`, `${oracle}/${name}.sum`);
  const packages = [
    'k8s.io/api/core/v1',
    'k8s.io/apimachinery/pkg/util/version',
    `${library}/nodedeclaredfeatures`,
  ];
  run(
    'go',
    [
      'get',
      `-modfile=${name}.mod`,
      ...packages.map((path) => `${path}@${libraryVersion(version)}`),
    ],
    inRoot(oracle),
  );
}

/**
 * Adds the next Kubernetes minor, or moves a supported one to another patch.
 *
 * @param isPorted confirms that the changed logic, which an earlier run listed, is ported
 */
export function addKubernetes(wanted: string, isPorted = false): Report {
  const [, number, patch = ''] = /^v?1\.([1-9]\d{0,2})(\.\d+)?$/.exec(wanted) ?? [];
  if (number === undefined) {
    throw new Error(
      `"${wanted}" is not a Kubernetes version. Example: npm run upkeep -- kubernetes 1.39`,
    );
  }
  const minor = `1.${number}`;
  const support = readSupport();
  const minors = support.kubernetes.map(minorOf);
  const newest = minors.at(-1) ?? '';
  const previous = support.kubernetes.findLast((each) =>
    [minor, `1.${Number(number) - 1}`].includes(minorOf(each)),
  );
  const ported = readPorted()[minor] ?? readPorted()[`1.${Number(number) - 1}`];
  if (previous === undefined || ported === undefined) {
    throw new Error(
      `Cannot add ${minor}. Name one of ${minors.join(', ')}, or the minor after ${newest}.`,
    );
  }

  const version = resolveVersion(library, libraryVersion(minor + patch)).replace(/^v0/, '1');
  const downloadFeatures = (moduleVersion: string) =>
    readFeatures(goFiles(join(download(library, moduleVersion), featuresFolder)));
  const features = downloadFeatures(libraryVersion(version));
  const server = resolveVersion(modules.server, `v${minor}`);
  const gateSource = readFileSync(
    join(download(modules.server, server), 'pkg/features/kube_features.go'),
    'utf8',
  );
  const gates = [
    ...new Set(['NodeDeclaredFeatures', ...features.flatMap((feature) => feature.gates)]),
  ].sort();
  const gatesWith = (value: boolean | undefined) =>
    gates.filter((gate) => gateDefault(gateSource, gate, Number(number)) === value);

  write(minorsFile, withMinor(read(minorsFile), minor, features, gatesWith(true)));
  const schemas = updateSchemas(previous, version, features);
  if (version !== previous) updateOracle(version, newest);
  writeSupport({
    ...support,
    kubernetes: [...support.kubernetes.filter((each) => minorOf(each) !== minor), version].sort(
      compareVersions,
    ),
  });

  const sources = { library: libraryVersion(version), server };
  const toPort = isPorted
    ? []
    : [
        ...logicDecisions(ported, sources),
        ...featureDecisions(downloadFeatures(ported.library), features),
      ];
  if (toPort.length === 0) writePorted(minor, sources);
  const forNewMinor = [
    'Run `npm run check -- oracle features`, after teaching its src/features/pods.ts the new fields.',
    `Add '${minor}' to the tests.`,
    `Decide when the control plane of tests/cluster and the kubelets of tests/suites move to ${minor}.`,
    ...staleMentions(newest),
  ];
  const ends = features.flatMap(({ name, maxVersion }) =>
    maxVersion === undefined ? [] : `${name}: ${maxVersion}`,
  );
  return {
    done: [
      `Recorded the ${features.length} declared features of Kubernetes ${version}; ${ends.length} have a last version.`,
      ...listing('Last versions:', ends),
      ...listing('Gates that are on by default:', gatesWith(true)),
      ...schemas.done,
      `The oracle and docs/reference/support.md use ${version}.`,
    ],
    decisions: [
      ...listing(
        'These are pre-releases. Run this command again when the release is available:',
        [`${library}@${libraryVersion(version)}`, `k8s.io/kubernetes@${server}`].filter((module) =>
          /@.*-/.test(module),
        ),
      ),
      ...listing(
        `Kubernetes ${server} does not list these gates. They are recorded as off; check that:`,
        gatesWith(undefined),
      ),
      ...toPort,
      ...schemas.decisions,
      ...(minors.includes(minor) ? [] : forNewMinor),
    ],
    ...(toPort.length > 0 && {
      unfinished: `Only the tables follow ${version}. Port the changed logic, then run \`npm run upkeep -- kubernetes ${wanted} --ported\`.`,
    }),
  };
}
