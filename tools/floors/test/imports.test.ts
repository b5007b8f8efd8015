import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkFloors } from '../src/floors.js';
import { isPure, plan } from '../src/plan.js';
import { faults, type Fault } from './faults.js';
import { fileOf, isManifest, plant } from './plant.js';

interface Report {
  readonly tool: string;
  readonly where: string;
  readonly what: string;
  /** The dependency that it is about, if `what` does not name it. */
  readonly about?: string;
}

const table: Readonly<Record<string, readonly Fault[]>> = {
  ...faults,
  'lint and the plan agree on which packages are pure': Object.keys(plan).map((name) => [
    `packages/${name}/src`,
    'void process;',
    ...(isPure(name) ? ['oxlint no-restricted-globals'] : []),
  ]),
};
const all = Object.values(table).flat();
const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'floors-')));
const folder = join(scratch, 'repository');

const run = <Output>(program: string, ...args: string[]): Output => {
  const { stdout, stderr, status } = spawnSync(process.execPath, [join(scratch, 'node_modules', program), ...args], {
    cwd: folder,
    timeout: 500_000,
    encoding: 'utf8',
  });
  if (status !== 1 || !stdout.startsWith('{')) throw new Error(`${program} ended with ${status}:\n${stdout}${stderr}`);
  return JSON.parse(stdout) as Output;
};

const oxlint = (): Report[] =>
  run<{ diagnostics: { filename: string; code?: string; message: string }[] }>('oxlint/bin/oxlint', '--format=json').diagnostics.map(
    ({ filename, code, message }) => ({ tool: 'oxlint', where: filename, what: code ?? message }),
  );

const knip = (): Report[] =>
  run<{ issues: { file: string }[] }>('knip/bin/knip.js', '--reporter=json').issues.flatMap(({ file, ...kinds }) =>
    Object.entries<{ name: string }[]>(kinds).flatMap(([what, found]) =>
      found.map(({ name }) => ({ tool: 'knip', where: file, what, about: name })),
    ),
  );

let reports: readonly Report[] = [];
beforeAll(() => {
  plant(folder, all);
  reports = [...oxlint(), ...knip(), ...checkFloors(folder).map(({ where, what }) => ({ tool: 'floors', where, what }))];
});
afterAll(() => rmSync(scratch, { recursive: true }));

const reportsOn = (fault: Fault): readonly Report[] => {
  const dependency = isManifest(fault[0]) ? fault[1].replace('dev ', '') : '';
  return reports.filter(({ where, what, about = what }) => where === fileOf(fault, all.indexOf(fault)) && about.includes(dependency));
};

describe.each(Object.entries(table))('%s', (_title, cases) => {
  it.each(cases.map((fault) => [fault[0], fault[1].slice(0, 100), fault] as const))('%s: %j', (_where, _what, fault) => {
    const [, , ...expected] = fault;
    // A case gives the tool and a part of its message.
    const found = reportsOn(fault).map(
      ({ tool, what }) => expected.find((each) => each.startsWith(tool) && what.includes(each.slice(tool.length + 1))) ?? `${tool} ${what}`,
    );
    expect(found.sort()).toEqual(expected.sort());
  });
});

it('also reports the function that only adapters use, the changed graph, and nothing else', () => {
  const expected = new Set(all.flatMap(reportsOn));
  // The root's manifest only lends packages to the cases.
  const others = reports.filter((report) => !expected.has(report) && report.where !== 'package.json');
  expect(others.map(({ tool, where, what }) => `${tool}: ${where} ${what}`)).toEqual([
    'floors: tests/conformance/src/adapters asks worker-pool for what no other package reaches: onlyForCases',
    'floors: docs/architecture.md has an outdated package graph: run `pnpm floors --graph`',
  ]);
});
