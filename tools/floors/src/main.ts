// `node main.js [--draw]`, in the root of the repository. Checks the imports, or for
// `npm run generate` only draws the package graph.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { format } from 'dependency-cruiser';
import { blindSpots } from './blind-spots.js';
import { cruiseFolders, readPlan } from './cruise.js';
import { byImports, byReferences, packageGraph } from './graph.js';
import { manifestProblems } from './manifests.js';

const page = 'docs/architecture.md';
const place = /(?<=<!-- package graph: .* -->\n)[^]*?(?=<!-- end of package graph -->)/;

const redrawing =
  "make the references of each tsconfig.json match the package's imports, and run `npm run generate`";

/** The folders that have a package in each of their subfolders. */
const parents = ['packages', 'tests', 'tools', 'examples'];

const read = (file: string): string => readFileSync(file, 'utf8');
const sourcesIn = (parent: string): string[] =>
  readdirSync(parent)
    .map((name) => `${parent}/${name}/src`)
    .filter((folder) => existsSync(folder));

function pageWith(graph: string): string {
  if (!place.test(read(page))) throw new Error(`${page} has lost the markers of the package graph`);
  return read(page).replace(place, () => `\n${graph}\n\n`);
}

async function draw(): Promise<string[]> {
  const { floors } = await readPlan();
  writeFileSync(page, pageWith(await packageGraph(byReferences, floors)));
  return [];
}

async function check(): Promise<string[]> {
  const { result, floors } = await cruiseFolders([...parents, 'scripts']);
  console.log((await format(result, { outputType: 'err-long' })).output);
  const isDrawn = pageWith(await packageGraph(byImports(result), floors)) === read(page);
  return [
    ...(result.summary.error === 0 ? [] : ['imports break the rules of .dependency-cruiser.mjs']),
    ...blindSpots(result, floors, parents.flatMap(sourcesIn)),
    ...sourcesIn('packages').flatMap((folder) => manifestProblems(result, dirname(folder), read)),
    ...(isDrawn ? [] : [`${page} has an outdated package graph: ${redrawing}`]),
  ];
}

const args = process.argv.slice(2);
if (args.some((arg) => arg !== '--draw')) {
  console.log(
    'Usage: npm run check -- floors\n\nChecks all imports against .dependency-cruiser.mjs.',
  );
  process.exit(args.includes('--help') ? 0 : 1);
}
const problems = await (args.includes('--draw') ? draw() : check());
for (const problem of problems) console.log(`error: ${problem}`);
process.exitCode = problems.length === 0 ? 0 : 1;
