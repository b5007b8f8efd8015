// The image's software bill of materials, in CycloneDX. It comes from the lock file, because no
// scanner can see what a bundle contains.
//
// It lists the base image, but not Debian's packages inside that base.
import { execute } from '../packages/execute.mjs';
import { findPnpm, published, withDependencies } from '../packages/pack.mjs';
import { root } from '../stages/root.mjs';
import { product } from './settings.mjs';
import { agentNode, baseTag, programs } from './versions.mjs';

const component = (type, name, version, purl) => ({ type, name, version, purl, 'bom-ref': purl });

/**
 * What the lock file does not know: the base of the image, and the Node inside the agent's
 * executable.
 */
const runtimes = () => {
  const base = baseTag();
  const node = agentNode();
  return [
    component('container', 'node', base, `pkg:docker/library/node@${base}`),
    component('platform', 'node', node, `pkg:generic/node@${node}`),
  ];
};

/**
 * @param {{ version: string, source: string }} release
 * @returns {Promise<object>} the programs, all that they need at run time, and the runtimes
 */
export const buildSbom = async ({ version, source }) => {
  const args = [
    'sbom',
    '--sbom-format=cyclonedx',
    '--sbom-spec-version=1.6',
    '--prod',
    ...programs.map((folder) => `--filter=./packages/${folder}`),
  ];
  const { ok, stdout, stderr } = await execute(await findPnpm(), args, { cwd: root });
  if (!ok) throw new Error(`pnpm could not list the dependencies: ${stderr}`);
  const { metadata, components, dependencies, ...head } = JSON.parse(stdout);

  // pnpm lists only the packages of ours that another one needs, and names the private root as the
  // whole.
  const ours = withDependencies(published().filter(({ folder }) => programs.includes(folder))).map(
    ({ name, manifest }) => ({
      ...component(
        'library',
        name,
        manifest.version,
        `pkg:npm/${name.replace('@', '%40')}@${manifest.version}`,
      ),
      licenses: [{ license: { id: manifest.license } }],
    }),
  );
  const parts = [...ours, ...runtimes()];
  const whole = {
    ...component('application', product, version, `pkg:generic/${product}@${version}`),
    externalReferences: [{ type: 'vcs', url: source }],
  };
  const workspace = dependencies.find(({ ref }) => ref === metadata.component['bom-ref']);
  return {
    ...head,
    metadata: { ...metadata, component: whole },
    components: [
      ...parts,
      ...components.filter(({ purl }) => !ours.some((each) => each.purl === purl)),
    ],
    dependencies: [
      {
        ref: whole.purl,
        dependsOn: [
          ...new Set([...parts.map(({ purl }) => purl), ...(workspace?.dependsOn ?? [])]),
        ],
      },
      ...dependencies.filter((each) => each !== workspace),
    ],
  };
};
