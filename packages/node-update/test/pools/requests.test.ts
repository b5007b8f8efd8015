import { type InPlacePool, marks } from '@gardener-inplace/api';
import { hostReportOf, poolView, readiness } from '@gardener-inplace/node-state/agent';
import { expect, it } from '@jest/globals';
import { annotated, asked, pool } from './fixture.js';
import { type Behaviour, createHost, type Host } from './host.js';

const rebooting = pool({ reboot: 'Always' });
const request = (host: Host, value: string | null = 'true') =>
  host.change((node) => annotated(node, { [marks.updateRequest]: value }));
const requestOn = (host: Host) => host.node().metadata?.annotations?.[marks.updateRequest];
const outcomeOf = (host: Host) => [
  host.done.join(' '),
  host.result(),
  host.report()?.state,
  requestOn(host),
];

/** A host that is up to date, and whose agent has seen a request. */
async function requested(one: InPlacePool = rebooting, behaviour?: Behaviour): Promise<Host> {
  const host = createHost(one, behaviour);
  host.state.isCurrent = true;
  request(host);
  await host.pass(1);
  return host;
}

async function update(host: Host, round = '0+1'): Promise<void> {
  host.drain(undefined, round);
  await host.pass(2);
}

it.each([
  ['Always', 'apply reboot'],
  ['IfRequired', 'apply reboot'],
  ['Never', 'apply'],
] as const)('with reboot: %s, a request runs "%s" after the drain', async (reboot, done) => {
  const host = await requested(pool({ reboot }));
  expect([host.done, host.report()]).toMatchObject([[], { state: 'outdated', onRequest: true }]);
  await update(host);
  expect(outcomeOf(host)).toEqual([done, 'successful', 'up-to-date', undefined]);
});

it('runs prepare before the drain, and not again', async () => {
  const preparing = pool({ prepare: ['prepare'] });
  const host = await requested(preparing);
  host.change((node) => asked(node, preparing));
  await host.pass(1);
  expect(host.done).toEqual(['prepare']);
  await update(host);
  expect(host.done).toEqual(['prepare', 'apply']);
});

it('serves the same value again and again', async () => {
  const host = await requested();
  for (const count of [1, 2, 3, 4]) {
    request(host);
    await host.pass(1);
    await update(host, `0+${count}`);
    expect([host.done.length, host.result()]).toEqual([2 * count, 'successful']);
  }
});

it('runs once, at whichever effect the agent is killed', async () => {
  for (let step = 1, wasKilled = true; wasKilled; step += 1) {
    const host = await requested();
    host.state.killedAt = host.effects.length + step;
    await update(host);
    expect([step, ...outcomeOf(host)]).toEqual([
      step,
      'apply reboot',
      'successful',
      'up-to-date',
      undefined,
    ]);
    wasKilled = host.effects.length >= host.state.killedAt;
  }
});

it.each([
  ['true', ['os'], ['os']],
  ['false', ['os'], []],
  ['', ['os'], []],
  ['pool=other', ['os'], []],
  ['true', ['boot', 'os'], []],
  ['pool=os GPU error', ['boot', 'os'], ['os']],
])('"%s" on a node of %j is a request for %j', async (value, names, outdated) => {
  const host = await requested();
  host.state.pools = names.map((name) => pool({}, name));
  request(host, value);
  await host.pass(1);
  expect(
    names.filter((name) => hostReportOf(poolView(host.node(), name).node)?.state === 'outdated'),
  ).toEqual(outdated);
});

it('runs once if the watch is stale and the answer to every patch is lost', async () => {
  const host = await requested();
  host.drain(undefined, '0+1');
  const stale = host.node();
  const { patchNode } = host.ports.api;
  Object.assign(host.ports.api, {
    watchedNode: () => stale,
    patchNode: (body: object) =>
      patchNode(body).then(() => Promise.reject(new Error('connection reset'))),
  });
  await host.pass(5);
  expect(outcomeOf(host)).toEqual(['apply reboot', 'successful', 'up-to-date', undefined]);
});

it('goes on if the request is withdrawn after the drain', async () => {
  const host = await requested();
  host.drain(undefined, '0+1');
  request(host, null);
  await host.pass(2);
  expect(outcomeOf(host)).toEqual(['apply reboot', 'successful', 'up-to-date', undefined]);
});

it('does not install a version that has arrived during the drain, until its round does', async () => {
  const host = await requested();
  host.state.isCurrent = false;
  await update(host);
  expect([host.done, readiness(host.node()).attempt, host.report()?.onRequest]).toEqual([
    [],
    undefined,
    undefined,
  ]);
  await update(host, '1');
  expect(outcomeOf(host)).toEqual(['apply reboot', 'successful', 'up-to-date', undefined]);
});

it('keeps a request that comes during another update', async () => {
  const host = createHost(rebooting, { apply: (self) => request(self) });
  await update(host, '1');
  expect(outcomeOf(host)).toEqual(['apply reboot', 'successful', 'outdated', 'true']);
});

it('keeps the request after a failure, until a retry succeeds', async () => {
  const host = await requested(rebooting, {
    apply: ({ done }) => ({ exitCode: done.length === 1 ? 2 : 0 }),
  });
  await update(host);
  expect(outcomeOf(host)).toEqual([
    'apply',
    expect.stringContaining('APPLY_FAILED'),
    'outdated',
    'true',
  ]);
  await update(host);
  expect(outcomeOf(host)).toEqual(['apply apply reboot', 'successful', 'up-to-date', undefined]);
});
