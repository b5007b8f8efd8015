import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { annotated, drained, pool } from './fixture.js';
import { type Behaviour, createHost, type Host } from './host.js';

const rebooting = pool({ reboot: 'Always' });
const noteOf = (host: Host) => host.node().metadata?.annotations?.[marks.reboot];
const write = (value: string | null) => (host: Host) =>
  host.change((node) => annotated(node, { [marks.reboot]: value }));
const agree = (host: Host): void => {
  if (noteOf(host) === 'asked') write('agreed')(host);
};

function orderedHost(behaviour?: Behaviour, one = rebooting): Host {
  const host = createHost(one, behaviour);
  host.drain();
  write('ask')(host);
  return host;
}

/** One process of the agent lives for an hour, and each action happens once, at its minute. */
async function play(
  host: Host,
  script: Readonly<Record<number, (host: Host) => void>>,
): Promise<void> {
  const began = host.memory.now();
  const left = Object.entries(script);
  await host.pass(60, () => {
    if (left[0] !== undefined && host.memory.now() - began >= Number(left[0][0]) * 60_000) {
      left.shift()![1](host);
    }
  });
}

const setServerDown = (isAway: boolean) => (host: Host) => {
  host.state.isAway = isAway;
};
const agreeUnseen = (host: Host): void => {
  agree(host);
  return setServerDown(true)(host);
};
const uncordon = (host: Host): void => {
  agree(host);
  host.change((node) => ({ ...node, spec: {} }));
};

describe('an order that says to ask before the reboot', () => {
  it.each<[string, Parameters<typeof play>[1], string, string | undefined, string | undefined]>([
    ['waits without an answer', {}, 'apply', undefined, 'asked'],
    [
      'waits while the controller looks',
      { 1: write('seen 2026-01-01T00:01:00Z') },
      'apply',
      undefined,
      'seen 2026-01-01T00:01:00Z',
    ],
    [
      'reboots on an agreement, however late',
      { 40: agree },
      'apply reboot',
      'successful',
      'agreed',
    ],
    [
      'reboots if a user removes the annotation',
      { 5: write(null) },
      'apply reboot',
      'successful',
      undefined,
    ],
    ['asks again if the controller starts over', { 5: write('ask') }, 'apply', undefined, 'asked'],
    [
      'asks again after an outage',
      { 5: agreeUnseen, 7: setServerDown(false) },
      'apply',
      undefined,
      'asked',
    ],
    [
      'reboots on the second agreement',
      { 5: agreeUnseen, 7: setServerDown(false), 9: agree },
      'apply reboot',
      'successful',
      'agreed',
    ],
    [
      'does not reboot a node that was uncordoned',
      { 5: uncordon },
      'apply',
      'NOT_REBOOTED',
      'agreed',
    ],
  ])('%s', async (_, script, done, result, note) => {
    const host = orderedHost();
    await play(host, script);
    expect([host.done.join(' '), host.result()?.split(':')[0], noteOf(host)]).toEqual([
      done,
      result,
      note,
    ]);
  });

  it('asks again for what an earlier process was granted', async () => {
    const host = orderedHost();
    await host.pass(0.1);
    agree(host);
    await host.pass(0.1);
    expect([host.done, noteOf(host)]).toEqual([['apply'], 'asked']);
    await host.pass(1, () => agree(host));
    expect(host.result()).toBe('successful');
  });

  it('leaves the reboot to the next order if the claim is withdrawn', async () => {
    const host = orderedHost();
    await play(host, {
      5: (self) =>
        self.change((node) => annotated(node, { [marks.target]: null, [marks.reboot]: null })),
    });
    expect([host.done, host.result()]).toEqual([['apply'], undefined]);
    host.change((node) => drained(node, rebooting, host.memory.now()));
    await host.pass(1);
    expect([host.done, host.result()]).toEqual([['apply', 'apply', 'reboot'], 'successful']);
  });

  it('asks before each repetition of a refused reboot, and gives up in the end', async () => {
    const host = orderedHost({ reboot: () => ({ exitCode: 1, output: 'inhibited' }) });
    let agreements = 0;
    await host.pass(10, () => {
      if (noteOf(host) !== 'asked') return;
      agreements += 1;
      agree(host);
    });
    expect(host.result()).toMatch(/^NOT_REBOOTED.*inhibited/);
    expect(agreements).toBeGreaterThan(1);
    expect(host.done.length - 1).toBeLessThanOrEqual(agreements);
  });

  it('does not ask if no reboot is needed', async () => {
    const host = orderedHost({}, pool({ reboot: 'IfRequired' }));
    await host.pass(1);
    expect([host.result(), noteOf(host)]).toEqual(['successful', 'ask']);
  });
});

describe('while no controller answers the request', () => {
  const codesOf = (host: Host) => host.problems.current().map(({ code }) => code);
  const overdue = (host: Host): void =>
    host.change((node) => ({
      ...node,
      metadata: {
        ...node.metadata,
        labels: { ...node.metadata?.labels, [marks.updateFailed]: 'true' },
      },
    }));
  const acknowledge = write('seen 2026-01-01T00:01:00Z');

  it.each<[string, Parameters<typeof play>[1], string, readonly string[]]>([
    ['the agent says what it waits for', {}, 'apply', ['REBOOT_UNANSWERED']],
    ['it says nothing once a controller has seen the request', { 10: acknowledge }, 'apply', []],
    ['it reboots once a controller agrees', { 10: agree }, 'apply reboot', []],
  ])('%s', async (_, script, done, codes) => {
    const host = orderedHost();
    await play(host, script);
    expect([host.done.join(' '), codesOf(host)]).toEqual([done, codes]);
  });

  it('an overdue update ends with the reason, and without a reboot', async () => {
    const host = orderedHost();
    await play(host, { 20: overdue });
    expect([host.done, host.result(), codesOf(host)]).toEqual([
      ['apply'],
      expect.stringMatching(/^NOT_REBOOTED: no controller/),
      [],
    ]);
  });

  it('an overdue update whose request was seen still waits for the agreement', async () => {
    const host = orderedHost();
    await play(host, { 1: acknowledge, 20: overdue, 40: write('agreed') });
    expect([host.done, host.result()]).toEqual([['apply', 'reboot'], 'successful']);
  });
});
