// Which file may import which. docs/architecture.md gives the reasons, and
// `npm run check -- floors` enforces this.

const belowFloorTwo = [
  'api',
  'validation',
  'worker-pool',
  'node-state',
  'rollout',
  'declared-features',
  'admission-handlers',
  'kube-runtime',
];

/** For each package, those of ours that its sources may import. */
export const floors = [
  {
    title: 'floor 3: command line',
    packages: { cli: [...belowFloorTwo, 'controller', 'node-agent', 'admission'] },
  },
  {
    title: 'floor 2: cluster, node, webhook',
    packages: {
      admission: belowFloorTwo,
      controller: belowFloorTwo,
      'node-agent': [...belowFloorTwo, 'node-update'],
    },
  },
  {
    title: 'floor 1c: changes a machine, through ports',
    packages: { 'node-update': ['kube-runtime', 'rollout', 'worker-pool', 'node-state', 'api'] },
  },
  { title: 'floor 1b: talks to an API server', packages: { 'kube-runtime': [] } },
  {
    title: 'floor 1a: pure, browser-safe',
    isPure: true,
    packages: {
      'admission-handlers': ['validation', 'rollout', 'declared-features', 'api'],
      'declared-features': ['api'],
      'node-state': ['api'],
      rollout: ['node-state', 'api'],
      validation: ['api'],
      'worker-pool': ['validation', 'declared-features', 'api'],
    },
  },
  { title: 'floor 0: what the objects are', isPure: true, packages: { api: [] } },
  { title: 'test support', packages: { simulation: belowFloorTwo, 'test-cluster': ['api'] } },
];

/**
 * What the tests of any package may import too: the stand-ins, and the objects that they speak of.
 */
const inAnyTest = ['api', 'test-cluster', 'simulation'];

/**
 * What tests import by its path. The agent's take the builders of its library, whose tests feed raw
 * data through two real readers.
 */
const sharedWithTests = {
  'node-agent': ['^packages/node-update/test/'],
  'node-update': ['^packages/node-agent/src/adapters/(?:pool-list|unit-properties)\\.ts$'],
};

/** The parts of a folder, lowest first. A part imports only those before it. */
const layers = {
  'node-state/src': ['objects', 'node', 'public', 'protocol'],
  'rollout/src': [
    'objects',
    'node',
    'policy',
    'drain',
    'core',
    'drivers',
    'public',
    'reading',
    'replicas',
  ],
  'rollout/src/core': [
    'kinds.ts',
    'record',
    'node.ts',
    'gate.ts',
    'outcome.ts',
    'types.ts',
    'calls',
    'observe',
    'proof',
    'observation.ts',
    'gates',
    'steps',
    'status',
    'forecast',
    'create.ts',
    'finish-plan.ts',
  ],
};

const anyOf = (names) => `(?:${names.join('|')})`;
const packagesNamed = (names) => `^packages/${anyOf(names)}/`;
const rule = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

const mayImport = floors.flatMap(({ packages }) => Object.entries(packages));
const pure = floors.filter(({ isPure }) => isPure).flatMap(({ packages }) => Object.keys(packages));
const workspace = '^((?:packages|tests|tools|examples)/[^/]+)/';

const floorRules = mayImport.flatMap(([name, allowed]) => [
  rule(
    'floors',
    'A package imports only what `floors` in .dependency-cruiser.mjs allows it.',
    { path: `^packages/${name}/src/` },
    { path: workspace, pathNot: packagesNamed([name, ...allowed]) },
  ),
  rule(
    'floors-in-tests',
    `A test imports only what its package may, and ${inAnyTest.join(', ')}.`,
    { path: `^packages/${name}/test/` },
    {
      path: workspace,
      pathNot: [packagesNamed([name, ...allowed, ...inAnyTest]), ...(sharedWithTests[name] ?? [])],
    },
  ),
]);

const layerRules = Object.entries(layers).flatMap(([folder, parts]) =>
  parts.map((part, index) =>
    rule(
      'layers',
      'A folder imports only those before it in `layers` of .dependency-cruiser.mjs.',
      { path: `^packages/${folder}/${part}(?:/|$)` },
      {
        path: `^packages/${folder}/`,
        pathNot: `^packages/${folder}/${anyOf(parts.slice(0, index + 1))}(?:/|$)`,
      },
    ),
  ),
);

const byName = (from, exceptions) =>
  rule('by-name', 'Import another package by its name, not by a path.', from, {
    dependencyTypes: ['local'],
    pathNot: ['^$1/', ...exceptions],
  });

export default {
  forbidden: [
    ...floorRules,
    ...layerRules,
    rule(
      'drivers-apart',
      'Drivers share code through the core only.',
      { path: '^(packages/rollout/src/drivers/[^/]+)/' },
      { path: '^packages/rollout/src/drivers/[^/]+/', pathNot: '^$1/' },
    ),
    rule('no-cycle', 'Move what the files share to a file of its own.', {}, { circular: true }),
    rule(
      'pure',
      'A pure package runs in browsers, so it imports no built-in of Node.',
      { path: `${packagesNamed(pure)}src/` },
      { dependencyTypes: ['core'] },
    ),
    rule(
      'only-ports',
      'node-update opens no file, process or socket. Add a port, and its adapter to node-agent.',
      { path: '^packages/node-update/src/' },
      { dependencyTypes: ['core'], pathNot: '^(?:node:)?(?:crypto|events|path|util)$' },
    ),
    byName(
      {
        path: `${workspace}.*\\b(?:src|test)/`,
        pathNot: `${packagesNamed(Object.keys(sharedWithTests))}test/`,
      },
      [],
    ),
    ...Object.entries(sharedWithTests).map(([name, shared]) =>
      byName({ path: `^(packages/${name})/test/` }, shared),
    ),
    rule(
      'by-name',
      'A script imports no package or example by its path.',
      { path: '^scripts/' },
      { path: '^(?:packages|examples)/' },
    ),
    rule(
      'unresolved',
      'Correct the import, or add the package to package.json.',
      {},
      { couldNotResolve: true, pathNot: '/dist/' },
    ),
    rule(
      'unlisted',
      'Add it to the package.json of this folder. Only tests may use what the root has.',
      { path: `${workspace}.*\\bsrc/`, pathNot: '/test/' },
      // What stands in both `dependencies` and `acceptDependencies` has the types npm and
      // npm-no-pkg.
      { dependencyTypes: ['npm-no-pkg', 'npm-unknown'], dependencyTypesNot: ['npm'] },
    ),
    rule(
      'one-client',
      'Use kube-runtime. The other two folders use our packages as a user of the real client would.',
      { pathNot: '^(?:packages/kube-runtime|tests/conformance|examples/custom-controller)/' },
      { path: '/@kubernetes/client-node/' },
    ),
    rule(
      'quickstart',
      'An example is read, not built upon.',
      { pathNot: '^examples/quickstart/' },
      { path: '^examples/quickstart/' },
    ),
    rule(
      'adapters',
      "An adapter asks only what a user's program could ask.",
      { path: '^tests/conformance/src/adapters/' },
      {
        dependencyTypesNot: ['core'],
        pathNot: '^(?:packages/|tests/conformance/src/(?:adapters/|area\\.ts|compare\\.ts))',
      },
    ),
  ],
  options: {
    // Imports of types count too.
    tsPreCompilationDeps: true,
    // They run in the folder of a page of the manual, with what that page has installed.
    exclude: { path: ['^tools/docs/setup/', '^examples/[^/]+/[^/]+\\.mjs$'] },
    doNotFollow: { path: '(?:^|/)(?:node_modules|dist|\\.tsbuild)/' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['@gardener-inplace/source', 'import', 'node', 'types', 'default'],
    },
    skipAnalysisNotInRules: true,
  },
};
