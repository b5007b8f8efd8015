import { expect, it } from '@jest/globals';
import { unownedAddresses } from '../unowned-addresses.mjs';

it.each([
  'npm install @gardener-inplace/api',
  'npm i -D yaml "@gardener-inplace/api@0.1"',
  'npm install yaml \\\n  @gardener-inplace/api',
  'npm install --global gardener-inplace',
  'npm install gardener-inplace/gardener-inplace',
  'yarn global add @gardener-inplace/cli',
  "throw new Error('Run `pnpm add @gardener-inplace/api` first');",
  'npx gardener-inplace',
  'npx -y kubectl-inplace status',
  'npm exec --package=@gardener-inplace/cli -- kubectl-inplace',
  'npx gardener-inplace-admission --check',
  'npx github:gardener-inplace/gardener-inplace',
  "import { a } from 'npm:@gardener-inplace/api';",
  "import { a } from 'https://esm.sh/@gardener-inplace/api';",
  'git clone https://github.com/gardener-inplace/gardener-inplace.git',
  'git clone git@github.com:gardener-inplace/gardener-inplace.git',
  'curl -O https://gardener-inplace.github.io/agent',
  '"homepage": "https://github.com/gardener-inplace/gardener-inplace#readme",',
  'image: ghcr.io/gardener-inplace/controller:1',
  'docker run --rm gardener-inplace/controller',
  'kubectl inplace manifests controller --image gardener-inplace:1',
  '- uses: gardener-inplace/setup@v1',
])('refuses %j', (text) => {
  expect(unownedAddresses(`# Title\n${text}`).map(({ index }) => index)).toEqual([1]);
});

it.each([
  'node ../gardener-inplace/scripts/install.mjs --global cli',
  'npm install --allow-git=root "git+file://$PWD/../gardener-inplace"',
  'npm install vendor/gardener-inplace-api-0.0.0.tgz',
  'npm install yaml # for @gardener-inplace/api',
  'Run `npm install yaml`, then import @gardener-inplace/api.',
  'npx --no gardener-inplace-admission --check',
  'pnpm --filter @gardener-inplace/cli deploy /app',
  "import { a } from '@gardener-inplace/api';",
  'docker build --tag registry.example.com/gardener-inplace:0.1.0 .',
  'https://gardener-inplace-admission.gardener-inplace.svc/extender',
  'https://github.com/gardener/gardener',
])('accepts %j', (text) => {
  expect(unownedAddresses(text)).toEqual([]);
});

const setRegistry = `printf '\\n@gardener-inplace:registry=%s\\n' "\${REGISTRY:?}" >> .npmrc`;

it.each([
  ['right after the scope has got a registry', `${setRegistry} &&`, 0],
  ['that also runs if setting the registry fails', setRegistry, 1],
  ['whose registry may be empty', `${setRegistry.replace(':?', '')} &&`, 1],
  [
    'after another scope has got a registry',
    `${setRegistry.replace('gardener-inplace', 'other')} &&`,
    1,
  ],
  ['further down', `${setRegistry} &&\n  true`, 1],
])('judges an install by name %s', (_title, before, problems) => {
  expect(unownedAddresses(`${before}\n  pnpm add @gardener-inplace/api`)).toHaveLength(problems);
});
