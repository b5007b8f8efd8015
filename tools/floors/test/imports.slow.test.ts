// Each rule of .dependency-cruiser.mjs fails for a planted fault, and passes what is close to it.
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { blindSpots } from '../src/blind-spots.js';
import { type Fault, fileOf, packageNames, root, runOnFaults } from './plant.js';

const rollout = 'packages/rollout/src';
const tool = 'tools/docs/src';
const adapters = 'tests/conformance/src/adapters/cases';
const ours = (name: string): string => `import '@gardener-inplace/${name}';`;
const manifest = (more: object): string =>
  JSON.stringify({ type: 'module', exports: './src/index.ts', ...more });
const pure = [
  'admission-handlers',
  'api',
  'declared-features',
  'node-state',
  'rollout',
  'validation',
  'worker-pool',
];

const faults: Readonly<Record<string, readonly Fault[]>> = {
  'a package imports only the floors below it': [
    ['packages/validation/src', ours('api')],
    [rollout, ours('validation'), 'floors'],
    [rollout, "import type {} from '@gardener-inplace/cli';", 'floors'],
    [rollout, "await import('@gardener-inplace/controller');", 'floors'],
    ['packages/node-state/src', ours('rollout'), 'floors'],
    ['packages/admission/src', ours('node-update'), 'floors'],
    ['packages/kube-runtime/src', ours('api'), 'floors'],
    ['packages/cli/src', ours('controller')],
    ['packages/cli/src', ours('simulation'), 'floors'],
    ['packages/cli/src', "import '@gardener-inplace-tools/docs';", 'floors'],
  ],
  'tests, but not sources, may import the stand-ins and what the root has': [
    ['packages/controller/test', ours('test-cluster')],
    ['packages/controller/src', ours('test-cluster'), 'floors'],
    [
      'packages/api/test',
      `import '@jest/globals'; import '../src/index.js'; ${ours('simulation')}`,
    ],
    ['packages/api/test', ours('cli'), 'floors-in-tests'],
    ['packages/api/test', "import 'left-pad';", 'unresolved'],
    [tool, "import 'yaml';", 'unlisted'],
    [tool, "import type {} from 'yaml';", 'unlisted'],
    ['tools/docs/part/src', "import 'yaml';", 'unlisted'],
    [tool, "// import 'yaml';\nvoid \"import 'yaml'\";"],
  ],
  'another package is imported by its name': [
    [rollout, "import '../../api/src/index.js';", 'by-name'],
    [tool, "import '../../../packages/api/src/index.js';", 'by-name'],
    ['scripts', "import '../packages/api/src/index.js';", 'by-name'],
    ['scripts', "import '../tools/docs/src/index.js';"],
  ],
  'a folder imports only the layers below it': [
    [`${rollout}/policy/keys.ts`, 'void 0;'],
    [`${rollout}/node`, "import '../policy/keys.js';", 'layers'],
    [`${rollout}/core`, "import '../policy/keys.js';"],
    [`${rollout}/core`, "import '../index.js';", 'layers'],
    [`${rollout}/unlisted/helper.ts`, 'void 0;'],
    [`${rollout}/core`, "import '../unlisted/helper.js';", 'layers'],
    [`${rollout}/drivers/nodes/plan.ts`, "import '../../policy/keys.js';"],
    [`${rollout}/drivers/nodes`, "import './plan.js';"],
    [`${rollout}/drivers/machines`, "import '../nodes/plan.js';", 'drivers-apart'],
    ['packages/node-state/src/protocol/orders.ts', 'void 0;'],
    ['packages/node-state/src/public', "import '../protocol/orders.js';", 'layers'],
  ],
  'a pure package imports no built-in of Node': [
    ...packageNames.map((name): Fault => [
      `packages/${name}/src`,
      "import 'node:path';",
      ...(pure.includes(name) ? ['pure'] : []),
    ]),
    [rollout, "import 'fs';", 'pure'],
    [rollout, "await import('node:fs');", 'pure'],
    [rollout, "export type Stats = import('node:fs').Stats;", 'pure'],
    [`${rollout}/impure.generated.ts`, "import 'node:fs';", 'pure'],
    ['packages/api/test', "import 'node:fs';"],
  ],
  'node-update reaches the machine only through ports': [
    ...['fs/promises', 'child_process', 'net', 'os'].map((name): Fault => [
      'packages/node-update/src',
      `import 'node:${name}';`,
      'only-ports',
    ]),
    ['packages/node-update/src', ours('node-agent'), 'floors'],
    ['packages/node-update/test/fixture.ts', "import 'node:fs';"],
    ['packages/node-agent/src/adapters/pool-list.ts', `import 'node:fs'; ${ours('node-update')}`],
    ['packages/node-update/test', "import '../../node-agent/src/adapters/pool-list.js';"],
    ['packages/node-agent/test', "import '../../node-update/test/fixture.js';"],
    ['packages/node-agent/src', "import '../../node-update/test/fixture.js';", 'by-name'],
    ['packages/node-agent/test', "import '../../node-update/src/index.js';", 'by-name'],
  ],
  'files form no cycle': [
    [`${tool}/self.ts`, "import './self.js';", 'no-cycle'],
    [`${tool}/a.ts`, "import './b.js';", 'no-cycle'],
    [`${tool}/b.ts`, "import type {} from './a.js';", 'no-cycle'],
    [`${tool}/c.ts`, "export * from './d.js';", 'no-cycle'],
    [`${tool}/d.ts`, "void (() => import('./c.js'));", 'no-cycle'],
    [`${tool}/two-ways.ts`, "import './left.js'; await import('./right.js');"],
    [`${tool}/left.ts`, "import './right.js';"],
    [`${tool}/right.ts`, 'void 0;'],
  ],
  'the Kubernetes client and the quickstart stay where they are': [
    ['packages/kube-runtime/test', "import '@kubernetes/client-node';"],
    ['packages/api/test', "import '@kubernetes/client-node';", 'one-client'],
    [tool, "import '@gardener-inplace-examples/quickstart';", 'quickstart'],
    ['examples/quickstart/src', ours('cli')],
  ],
  'an adapter asks only what a program could ask': [
    ['tests/conformance/src/area.ts', 'void 0;'],
    ['tests/conformance/src/report.ts', 'void 0;'],
    [adapters, `import '../../area.js'; import 'node:fs'; ${ours('worker-pool')}`],
    [adapters, "import '../../report.js';", 'adapters'],
  ],
};

const forManifests: readonly Fault[] = [
  [
    'packages/node-agent/package.json',
    manifest({
      dependencies: { pino: '*', semver: '*', yaml: '*' },
      devDependencies: { ajv: '*' },
    }),
  ],
  ['packages/node-agent/src', "import 'semver'; import 'yaml'; import 'ajv';"],
  ['packages/node-agent/test', "import 'pino';"],
  ['packages/attic/package.json', manifest({})],
  ['packages/attic/src', 'void 0;'],
  ['tools/empty/src/notes.md', ''],
];

const all = [...Object.values(faults).flat(), ...forManifests];
let run: ReturnType<typeof runOnFaults>;
beforeAll(() => {
  run = runOnFaults(all, 'tools/floors/dist/main.js');
});

const rulesAgainst = (file: string): string[] =>
  [...run.stdout.matchAll(/error ([\w-]+):\s+(\S+)/g)]
    .filter(([, , from]) => from === file)
    .map(([, rule = '']) => rule);

describe.each(Object.entries(faults))('%s', (_title, cases) => {
  it.each(cases.map((fault) => [fault[0], fault[1], fault] as const))(
    '%s: %j',
    (_where, _text, fault) => {
      expect(rulesAgainst(fileOf(fault, all.indexOf(fault)))).toEqual(fault.slice(2));
    },
  );
});

it('has a fault for every rule', async () => {
  const { default: configuration } = (await import(join(root, '.dependency-cruiser.mjs'))) as {
    default: { forbidden: { name: string }[] };
  };
  expect(new Set(all.flatMap((fault) => fault.slice(2)))).toEqual(
    new Set(configuration.forbidden.map(({ name }) => name)),
  );
});

it.each([
  'imports break the rules',
  'packages/node-agent/package.json lacks ajv in its dependencies',
  'packages/node-agent/package.json depends on pino, which no source imports',
  'packages/node-agent/package.json uses yaml, for which tools/floors/dependencies.md gives no reason',
  'packages/attic/src is on no floor',
  'tools/empty/src yields no modules',
  'docs/architecture.md has an outdated package graph',
])('fails and says "%s"', (problem) => {
  expect(run).toEqual({ status: 1, stdout: expect.stringContaining(`error: ${problem}`) });
});

it('fails for a package of which dependency-cruiser reads nothing, as beside TypeScript 7', () => {
  const floors = [{ title: 'floor 0', packages: { api: [] } }];
  expect(blindSpots({ modules: [] }, floors, ['packages/api/src'])).toEqual([
    expect.stringContaining('packages/api/src yields no modules'),
  ]);
});
