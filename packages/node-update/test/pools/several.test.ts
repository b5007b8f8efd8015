import { describe, expect, it } from '@jest/globals';
import { type InPlacePool, marks } from '@gardener-inplace/api';
import { hostReportOf, poolView, stagingOf } from '@gardener-inplace/node-state/agent';
import { annotated, pool, revisionOf } from './fixture.js';
import { type Behaviour, createHost, type Host } from './host.js';

const boot = pool({ prepare: ['prepare'] }, 'boot');
const os = pool({ prepare: ['prepare'] }, 'os');
const askedPool = ({ memory }: Host): string => memory.commands.at(-1)!.environment!['POOL']!;
const nodeForPool = (host: Host, name: string) => poolView(host.node(), name).node;
const states = (host: Host) =>
  ['boot', 'os'].map((name) => hostReportOf(nodeForPool(host, name))?.state);
const staging = (host: Host) =>
  ['boot', 'os'].map((name) => stagingOf(nodeForPool(host, name)).report?.state);

function request(host: Host, one: InPlacePool): void {
  const text = JSON.stringify({
    owner: 'test',
    checksum: revisionOf(one),
    since: '2026-01-01T00:00:00Z',
  });
  host.change((node) =>
    annotated(node, { [poolView(node, one.metadata!.name!).keyOf(marks.stagingRequest)]: text }),
  );
}

function sharedHost(behaviour: Behaviour = {}) {
  const current = new Set<string>();
  const host = createHost(boot, {
    ask: (self) => ({ exitCode: current.has(askedPool(self)) ? 0 : 1 }),
    apply: (self) => {
      current.add(askedPool(self));
    },
    ...behaviour,
  });
  host.state.pools = [boot, os];
  return { host, current };
}

describe('an agent with several pools', () => {
  it('reports to each, and runs only the one that has claimed the node', async () => {
    const { host } = sharedHost();
    await host.pass(1);
    expect([states(host), host.patches()]).toEqual([['outdated', 'outdated'], 1]);
    host.drain(os);
    await host.pass(1);
    expect([host.result(), states(host)]).toEqual(['successful', ['outdated', 'up-to-date']]);
  });

  it('keeps what one has prepared through the update of the other', async () => {
    const { host } = sharedHost();
    await host.pass(1);
    request(host, boot);
    await host.pass(1);
    expect(staging(host)).toEqual(['staged', 'waiting']);
    for (const one of [os, boot]) {
      host.drain(one);
      await host.pass(1);
    }
    expect(host.done).toEqual(['prepare', 'prepare', 'apply', 'apply']);
  });

  it('prepares nothing for one while the other has claimed the node', async () => {
    const { host } = sharedHost();
    await host.pass(1);
    host.change((node) =>
      annotated(node, {
        [marks.target]: `${revisionOf(os)}:1`,
        [marks.selectedSince]: '2026-01-01T00:00:00Z',
      }),
    );
    request(host, boot);
    await host.pass(5);
    expect(host.done).toEqual([]);
  });

  it('holds a failed apply against its own pool, and against another only once that pool is gone', async () => {
    const { host, current } = sharedHost({
      apply: () => {
        current.add('boot').add('os');
        return { exitCode: 1 };
      },
    });
    host.drain(os);
    await host.pass(1);
    expect(states(host)).toEqual(['up-to-date', 'outdated']);
    host.state.pools = [boot];
    await host.pass(1);
    expect(host.report()?.state).toBe('outdated');
  });

  it('moves its annotations when the second pool comes and goes', async () => {
    const { host } = sharedHost();
    const shown: string[] = [];
    for (const pools of [[boot], [boot, os], [os]]) {
      host.state.pools = pools;
      await host.pass(1);
      shown.push(
        poolView(host.node(), '')
          .keys.toSorted()
          .join(' ')
          .replaceAll('inplace.gardener.cloud/', ''),
      );
    }
    expect(shown).toEqual([
      'host-report staging',
      'host-report.boot host-report.os staging.boot staging.os',
      'host-report staging',
    ]);
  });
});
