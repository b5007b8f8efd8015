import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cloudProfile, storedShoot } from '@gardener-inplace-examples/dashboard/objects';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { parseAllDocuments } from 'yaml';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import type { Garden } from '../cluster/garden.js';

const root = fileURLToPath(new URL('../../../../../', import.meta.url));
const notOurs = /^(\.|node_modules$|dist$)/;

async function filesIn(folder: string): Promise<readonly string[]> {
  const entries = (await readdir(folder, { withFileTypes: true })).filter(
    ({ name }) => !notOurs.test(name),
  );
  const filesByEntry = entries.map(async (entry) =>
    entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)],
  );
  return (await Promise.all(filesByEntry)).flat();
}

interface Sample {
  readonly file: string;
  readonly object: KubeObject;
}

/** A fragment in a page has no `apiVersion`. */
async function samplesOf(file: string): Promise<readonly Sample[]> {
  const text = await readFile(file, 'utf8');
  const blocks = file.endsWith('.md')
    ? [...text.matchAll(/^ *```yaml.*\n([^]*?)^ *```/gm)].map(([, block = '']) => block)
    : [text];
  return blocks
    .filter((block) => block.includes('core.gardener.cloud/'))
    .flatMap((block) =>
      parseAllDocuments(block).map((document) => document.toJS() as KubeObject | null),
    )
    .flatMap((object) =>
      object?.apiVersion?.startsWith('core.gardener.cloud/')
        ? [{ file: relative(root, file), object }]
        : [],
    );
}

async function findSamples(): Promise<readonly Sample[]> {
  const manual = await Promise.all(
    ['docs', 'examples'].map((folder) => filesIn(join(root, folder))),
  );
  const readmes = (await readdir(join(root, 'packages'))).map((name) =>
    join(root, 'packages', name, 'README.md'),
  );
  const files = [join(root, 'README.md'), ...readmes, ...manual.flat()].filter((file) =>
    /\.(md|yaml)$/.test(file),
  );
  return (await Promise.all(files.map(samplesOf))).flat();
}

/** The quickstart's profile has the same name. The unknown field is there on purpose. */
function dashboardSamples(): readonly Sample[] {
  const file = 'examples/dashboard/src/page/objects.ts';
  const name = 'dashboard';
  const { status: _, ...shoot } = storedShoot;
  const spec = { ...shoot.spec, cloudProfile: { name }, fieldOfANewerGardener: undefined };
  return [
    { ...cloudProfile, metadata: { name } },
    { ...shoot, spec },
  ].map((object) => ({ file, object }));
}

/** An administrator creates the profiles, and a member tries the Shoots. */
export async function samplesCheck({ asAdministrator, asMember }: Garden): Promise<Check> {
  const samples = [...(await findSamples()), ...dashboardSamples()];
  const shoots = samples.filter(({ object }) => object.kind === 'Shoot');
  const profiles = samples.filter(({ object }) => object.kind !== 'Shoot');
  const look = async () => {
    const problems = [
      ...unless(shoots.length > 0 && profiles.length > 0, 'no Shoot or no profile was found'),
    ];
    for (const { file, object } of [...profiles, ...shoots]) {
      const isShoot = object.kind === 'Shoot';
      const answer = isShoot
        ? asMember(['create', '--dry-run=server', '-f', '-'], object)
        : asAdministrator(['apply', '-f', '-'], object);
      const { code, stderr } = await answer;
      problems.push(...unless(code === 0, `${file}: ${stderr.trim()}`));
    }
    return { figures: `Shoots: ${shoots.length}, profiles: ${profiles.length}`, problems };
  };
  // The server learns of a new profile from a cache.
  return eventually(
    'the server accepts the Shoots and profiles of the examples and pages',
    look,
    10,
    1_000,
  );
}
