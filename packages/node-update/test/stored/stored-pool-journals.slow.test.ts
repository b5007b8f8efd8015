import { describe, expect, it } from '@jest/globals';
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { transitionNode } from '@gardener-inplace/node-state';
import { readiness } from '@gardener-inplace/node-state/agent';
import { paths } from '../../src/paths.js';
import { parsePoolJournal } from '../../src/pools/journal.js';
import { pool } from '../pools/fixture.js';
import { createHost, type Host } from '../pools/host.js';
import { readStates } from './stored-node.js';

/** A host of an InPlacePool at one moment. */
interface StoredHost {
  /** Milliseconds since the epoch, and on the host's monotonic clock. */
  readonly now: number;
  readonly uptime: number;
  readonly spec: InPlacePool['spec'];
  readonly node: Node;
  readonly journal?: string;
  readonly bootID: string;
  /** The version on disk, and the one that was booted. */
  readonly installed: string;
  readonly running: string;
}

const runOf = ({ journal = '{}' }: StoredHost) =>
  (JSON.parse(journal) as { pool?: { run?: { step: string } } }).pool?.run;

/** Today's agent on the host, whose command died with the earlier agent. */
async function wakeUp({
  now,
  uptime,
  spec,
  node,
  journal,
  bootID,
  ...versions
}: StoredHost): Promise<Host> {
  const host = createHost(pool(spec, 'metal'), {
    ask: () => ({ exitCode: versions.running === spec.target ? 0 : 1 }),
    apply: () => {
      versions.installed = spec.target!;
    },
    reboot: () => {
      versions.running = versions.installed;
      host.boot();
    },
  });
  const { files, clock } = host.memory.ports;
  if (journal !== undefined) await files.write(paths.journal, journal, 0o600);
  await clock.sleep(now - clock.now(), new AbortController().signal);
  host.state.bootedAt = now - uptime;
  host.memory.reboot(bootID);
  host.change(() => node);
  return host;
}

/** What the controller does with a node until it is ready for its update. */
function order(host: Host, ...events: readonly ('retry-requested' | 'drained')[]): void {
  for (const event of events) {
    const target = host.node().metadata!.annotations![marks.target]!;
    const next = transitionNode(host.node(), event, {
      now: new Date(host.memory.now()),
      target,
      vocabulary: 'shipped',
    });
    if (!next.ok) throw new Error(next.error.detail);
    for (const { body } of next.patches) host.change((node) => mergePatch(node, body) as Node);
  }
}

const releases = ['0.1.0'];

// In journal-of-one-pool, `unfinished` names no pool, and a run has no `changedOn`.
describe.each([
  ...releases.map((folder) => ({ folder, courses: ['automatic', 'manual', 'soaking'] })),
  { folder: 'journal-of-one-pool', courses: ['automatic'] },
])('$folder: a host of an InPlacePool whose agent was killed', ({ folder, courses }) => {
  const statesOf = (course: string) => readStates<StoredHost>(folder, `pool-${course}`);

  /** What is left to do at each step of the journal's run. */
  const left: Readonly<Record<string, string>> = { reboot: 'reboot', verify: '', report: '' };

  it.each(courses)(
    '%s: is updated from every moment, and repeats only what was cut off',
    async (course) => {
      const ordered = statesOf(course).filter(
        (state) => runOf(state) !== undefined || readiness(state.node).ready,
      );
      expect(ordered.map((state) => runOf(state)?.step)).toEqual(
        expect.arrayContaining([undefined, 'apply', 'reboot', 'report']),
      );
      for (const [index, state] of ordered.entries()) {
        const host = await wakeUp(state);
        const isReleased = state.node.spec?.unschedulable !== true;
        await host.pass(2);
        expect({
          index,
          result: host.result(),
          report: host.report()?.state,
          done: host.done.filter((each) => each !== 'prepare').join(),
          isDamaged: host.memory.files.has(paths.damagedJournal),
        }).toEqual({
          index,
          result: isReleased ? undefined : 'successful',
          report: 'up-to-date',
          done: state.running === 'v2' ? '' : (left[runOf(state)?.step ?? ''] ?? 'apply,reboot'),
          isDamaged: false,
        });
      }
    },
  );

  it('does not prepare again what was staged', async () => {
    const host = await wakeUp(statesOf('automatic').find(({ node }) => readiness(node).ready)!);
    await host.pass(2);
    expect(host.done).toEqual(['apply', 'reboot']);
  });

  it('delivers the failure in its journal, and applies again only after a retry', async () => {
    const failed = statesOf('failed').filter(({ journal }) => journal?.includes('unfinished'));
    expect(failed.length).toBeGreaterThan(1);
    for (const state of failed) {
      const host = await wakeUp(state);
      await host.pass(2);
      expect([host.result(), host.done]).toEqual(['failed', []]);
      expect(JSON.stringify(host.node())).toContain('APPLY_FAILED: apply: exit status 1');
      order(host, 'retry-requested', 'drained');
      await host.pass(2);
      expect([host.result(), host.done]).toEqual(['successful', ['apply', 'reboot']]);
    }
  });
});

describe.each(releases)(
  'a host that is up to date, and whose agent of %s was killed during a requested update',
  (release) => {
    const states = readStates<StoredHost>(release, 'pool-requested');
    const ordered = states.filter(
      (state) => runOf(state) !== undefined || readiness(state.node).ready,
    );

    it('opens the journal whole, with the request in its run', () => {
      const journals = states
        .filter((state) => runOf(state) !== undefined)
        .map(({ journal }) => journal!);
      expect(journals.length).toBeGreaterThan(3);
      for (const journal of journals) {
        const read = parsePoolJournal(new TextEncoder().encode(journal));
        expect(read).toEqual(JSON.parse(journal));
        expect(read?.pool?.run).toMatchObject({
          request: 'pool=metal GPU error',
          isOnRequest: true,
        });
      }
    });

    it('reboots once from every moment, and removes the request', async () => {
      expect(ordered.map((state) => runOf(state)?.step)).toEqual(
        expect.arrayContaining([undefined, 'apply', 'reboot', 'report']),
      );
      for (const [index, state] of ordered.entries()) {
        const host = await wakeUp(state);
        const hasRebooted = state.bootID !== states[0]!.bootID;
        const left = runOf(state)?.step === 'reboot' ? ['reboot'] : ['apply', 'reboot'];
        await host.pass(2);
        expect({
          index,
          result: host.result(),
          report: host.report()?.state,
          done: host.done,
          request: host.node().metadata?.annotations?.[marks.updateRequest],
        }).toEqual({
          index,
          result: 'successful',
          report: 'up-to-date',
          done: hasRebooted ? [] : left,
          request: undefined,
        });
      }
    });
  },
);

describe.each(releases)('a host that %s left in a pool with older names', (release) => {
  it('gets $(NODE), the prefix INPLACE_ and updateTimeoutMilliseconds as before', async () => {
    const states = readStates<StoredHost>(release, 'pool-older-names');
    const host = await wakeUp(states.find(({ node }) => readiness(node).ready)!);
    await host.pass(2);
    expect(host.memory.commands.find(({ args }) => args[1]?.includes('apply'))).toMatchObject({
      args: ['-c', '. "$INPLACE_ROOT/bin/apply"', 'node-1', 'v2'],
      environment: { INPLACE_NODE: 'node-1', INPLACE_TARGET: 'v2' },
      deadlineMilliseconds: 1_200_000,
    });
    expect(host.result()).toBe('successful');
  });
});
