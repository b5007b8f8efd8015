// `node main.js sources|pages [--check]`. `npm run generate` builds the packages between the two.
import { apply, type Generated, root } from './output.js';

const [group, ...flags] = process.argv.slice(2);
if (group !== 'sources' && group !== 'pages') throw new Error('Run `npm run generate`.');
const mode = flags.includes('--check') ? 'check' : 'write';

// Loaded late, because the pages import packages that cannot be built without the sources.
const { generators } = await (group === 'sources' ? import('./sources.js') : import('./pages.js'));

async function run(generate: () => Generated | Promise<Generated>): Promise<readonly string[]> {
  const generated = await generate();
  const { changed, problems } = apply(root, generated, mode);
  if (mode === 'write') for (const path of changed) console.log(`updated ${path}`);
  return problems;
}

for (const [name, generate] of Object.entries(generators)) {
  const problems = await run(generate).catch((error: unknown) => [`${name}: ${String(error)}`]);
  for (const problem of problems) console.error(problem);
  if (problems.length > 0) process.exitCode = 1;
  else console.log(`${name}: up to date`);
}
