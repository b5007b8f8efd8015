// `npm run upkeep -- gardener 1.156` updates the Go modules, the fields that the structure checks
// accept, and the feature gates, admission plugins and APIs that a Shoot may use. The fields of
// older releases stay accepted. Add new enum values to packages/api/src/kinds by hand.
import { join } from 'node:path';
import { withoutComments } from './go-source.js';
import {
  download,
  goFiles,
  inRoot,
  listing,
  pinnedVersion,
  read,
  remember,
  type Report,
  resolveVersion,
  run,
  runTool,
  staleMentions,
} from './repository.js';
import {
  compareVersions,
  gardenerModule,
  machineControllerManager,
  minorOf,
  readSupport,
  writeSupport,
} from './support.js';

const gardener = 'github.com/gardener/gardener';
const fieldsFile = 'tools/generators/gardener-fields.generated.yaml';

/** Upstream code that we follow even where it does not mention in-place updates. */
const followed =
  /core\/validation\/(shoot|\w*cloudprofile)\.go$|^shoot\/(validator|mutator|resourcereservation)\/|drain\/drain\.go$/;

/** Files that we follow and whose code, not only whose comments, differs between two releases. */
export const changedFiles = (
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): readonly string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter((file) => {
    const old = before.get(file) ?? '';
    const current = after.get(file) ?? '';
    const matters =
      followed.test(file) ||
      /InPlace(?:Node)?Update|(?:Strategy|Manual|Auto)InPlace/.test(old + current);
    return matters && withoutComments(old) !== withoutComments(current);
  });

/** The dotted path of every key in the recorded fields, which are block YAML. */
export function fieldPaths(yaml: string): readonly string[] {
  let parents: { readonly column: number; readonly key: string }[] = [];
  return [...yaml.matchAll(/^([ -]*)"?([\w*]+)"?:/gm)].map(([, indent = '', key = '']) => {
    parents = [
      ...parents.filter(({ column }) => column < indent.length),
      { column: indent.length, key },
    ];
    return parents.map((parent) => parent.key).join('.');
  });
}

function codeToReview(
  module: string,
  from: string,
  to: string,
  folders: readonly string[],
): readonly string[] {
  if (from === to) return [];
  const before = download(module, from);
  const after = download(module, to);
  return listing(
    `Decide which changes to follow. Compare these files in\n${before} and\n${after}:`,
    folders.flatMap((folder) =>
      changedFiles(goFiles(join(before, folder)), goFiles(join(after, folder))).map((file) =>
        join(folder, file),
      ),
    ),
  );
}

/**
 * Moves schemas, feature tables, the oracle and the interop programs to a newer Gardener release.
 */
export function addGardener(wanted: string): Report {
  if (!/^v?1\.\d+(\.\d+)?$/.test(wanted)) {
    throw new Error(
      `"${wanted}" is not a Gardener version. Example: npm run upkeep -- gardener 1.156`,
    );
  }
  const goMod = `${gardenerModule}/go.mod`;
  const previous = pinnedVersion(goMod, gardener);
  const previousManager = pinnedVersion(goMod, machineControllerManager);
  const version = resolveVersion(gardener, wanted.replace(/^v?/, 'v'));
  if (compareVersions(version, previous) < 0) {
    throw new Error(`Gardener ${version} is older than ${previous}, which is already supported.`);
  }
  const knownFields = new Set(fieldPaths(read(fieldsFile)));

  console.log(`Moving ${goMod} to ${version}`);
  remember(goMod, `${gardenerModule}/go.sum`);
  run(
    'go',
    ['get', `${gardener}@${version}`, `${gardener}/pkg/apis@${version}`],
    inRoot(gardenerModule),
  );
  run('go', ['mod', 'tidy'], inRoot(gardenerModule));
  const manager = pinnedVersion(goMod, machineControllerManager);

  // Earlier minors stay in the list, so that fields which Gardener has removed since are still
  // accepted.
  const support = readSupport();
  const updated = {
    ...support,
    gardener: [...support.gardener.filter((each) => minorOf(each) !== minorOf(version)), version],
  };
  runTool('tests/oracle', 'validation/write-feature-history');
  writeSupport(updated);
  runTool('tools/generators', 'schemas/record-fields');
  runTool('tools/generators', 'main', 'sources');

  const newFields = fieldPaths(read(fieldsFile)).filter(
    (path) => !knownFields.has(path) && knownFields.has(path.replace(/\.[^.]+$/, '')),
  );
  return {
    done: [
      `The suites oracle, interop and garden use Gardener ${version} and machine-controller-manager ${manager}.`,
      'Regenerated the structure checks, the tables of feature gates and docs/reference/support.md.',
    ],
    decisions: [
      ...listing(
        'These new fields are now accepted. Decide whether they need a rule or affect the hash of a pool:',
        newFields,
      ),
      ...codeToReview(gardener, previous, version, ['pkg', 'plugin/pkg', 'extensions/pkg']),
      ...codeToReview(`${gardener}/pkg/apis`, previous, version, ['core/v1beta1', 'extensions']),
      ...codeToReview(machineControllerManager, previousManager, manager, ['pkg']),
      ...(version === previous
        ? []
        : [
            'Run `npm run verify -- oracle garden` and `npm run interop -- --all`.',
            ...staleMentions(`v${minorOf(previous)}`),
          ]),
    ],
  };
}
