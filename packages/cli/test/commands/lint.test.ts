import { afterEach, expect, it } from '@jest/globals';
import { inPlace } from '../advice/situations.js';
import type { Landscape } from '../landscape/landscape.js';

let landscape: Landscape;
afterEach(() => landscape.stop());

async function lintWithout(resource: string, code: number, failed = 0) {
  landscape = await inPlace({}, failed)();
  landscape.cluster.faults.add({ match: { resource }, effect: { type: 'error', code } });
  return landscape.inplace('lint');
}

it.each([
  [
    'inplacepools',
    500,
    0,
    /, but:\n {2}the pools could not be checked \(\w+\); see kubectl inplace status/,
  ],
  [
    'inplacepools',
    500,
    1,
    /, but:\n {2}the update has failed on os-1\n {2}the pools could not be checked/,
  ],
  ['pods', 500, 1, /, but:\n.*the pools could not be checked/s],
  ['inplacepools', 403, 0, /^No problems found.\n$/],
])(
  'lint passes if %s answer %i and %i nodes have failed',
  async (resource, code, failed, stdout) => {
    expect(await lintWithout(resource, code, failed)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(stdout),
    });
  },
);

it('lint fails without the nodes', async () => {
  expect(await lintWithout('nodes', 500)).toMatchObject({ code: 1, stdout: '' });
});
