import { resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from './landscape/landscape.js';
import { profile } from './shoots.js';

let garden: Landscape;

beforeEach(async () => {
  garden = await startLandscape([]);
  garden.cluster.store.put(resources.cloudProfiles, profile());
});

afterEach(() => garden.stop());

const refuse = (code: number, ...plurals: readonly string[]): void => {
  for (const resource of plurals) {
    garden.cluster.faults.add({ match: { resource }, effect: { type: 'error', code } });
  }
};

const commands = [
  'status',
  'status gpu',
  'status --wait',
  'status --watch',
  'explain gpu-1',
  'plan',
  'lint',
  'drain-check',
  'simulate',
  'features',
  'hold gpu-1',
  'release gpu-1',
  'retry gpu-1',
  'set-aside gpu-1 --because repair',
  'select gpu-1',
  'request gpu-1',
  'pause gpu',
  'roll gpu --yes',
  'roll gpu --yes --follow',
];

describe.each([
  ['an administrator', () => refuse(404, 'machinedeployments', 'inplacepools')],
  [
    'a member of a project',
    () => refuse(403, 'machinedeployments', 'inplacepools', 'nodes', 'pods', 'leases'),
  ],
])("with the garden's kubeconfig of %s", (_user, restrict) => {
  it.each(commands)("%s asks for the Shoot's", async (command) => {
    restrict();
    const { code, stderr } = await garden.inplace(...command.split(' '));
    expect({ code, stderr }).toEqual({
      code: 1,
      stderr: expect.stringContaining("use the Shoot's kubeconfig"),
    });
    expect(stderr).not.toMatch(/No in-place pools|RBAC/);
  });
});

it('does not take a cluster with nodes for a garden, and asks it nothing about Gardener', async () => {
  garden.cluster.store.put(resources.nodes, { metadata: { name: 'gpu-1' } });
  const asked = new Set<string | undefined>();
  garden.cluster.onRequest(({ resource }) => {
    asked.add(resource);
  });
  expect(await garden.inplace('status')).toMatchObject({ code: 0 });
  expect((await garden.inplace('hold', 'gpu-2')).stderr).toContain('(NODE_UNKNOWN)');
  expect(asked).toContain('nodes');
  expect(asked).not.toContain('cloudprofiles');
});
