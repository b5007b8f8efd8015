import { expect, it } from '@jest/globals';
import { pool } from './fixture.js';
import { type Behaviour, createHost } from './host.js';

const printing = (exitCode: number) => () => ({ exitCode, output: 'swordfish' });

it.each<[string, Behaviour]>([
  ['upToDate: exit status 2', { ask: printing(2) }],
  ['STILL_OUTDATED', { ask: printing(1) }],
  ['prepare: exit status 3', { prepare: printing(3) }],
  ['apply: exit status 3', { apply: printing(3) }],
])('the Node shows "%s", but not what the command has printed', async (end, behaviour) => {
  const host = createHost(pool({ prepare: ['prepare'] }), behaviour);
  host.drain();
  await host.pass(10);

  const node = JSON.stringify(await host.memory.ports.api.getNode());
  expect(node).toContain(end);
  expect(node).not.toContain('swordfish');
});
