import { describe, expect, it } from '@jest/globals';
import { unitStatesFrom } from '../../../node-agent/src/adapters/unit-properties.js';
import { createNodeState } from '../../src/periodic-tasks/node-state.js';
import { shareServices, supervise } from '../../src/periodic-tasks/supervision.js';
import { createMemoryNode, type MemoryNode } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import { emptyPlan } from '../../src/plan/plan.js';
import { config, settledNode } from '../fixture.js';

const unit = 'kubelet.service';
const { signal } = new AbortController();

/**
 * Plays one letter every 30 seconds, and marks the checks that restarted the unit. `.` healthy, `x`
 * unhealthy. Unhealthy as well: `u` during an update, `b` an update begins during the probe, `p`
 * during a plain change, `r` and `s` a config restarts or stops the unit, `a` systemd is starting
 * it.
 */
async function restartsIn(script: string, { ports, jobs }: MemoryNode): Promise<string> {
  const states = async () =>
    unitStatesFrom([unit], `ActiveState=${now === 'a' ? 'activating' : 'active'}`);
  const services = shareServices({ ...ports.services, states }, ports.clock);
  const journal = (run?: object) =>
    ports.files.write(
      paths.journal,
      JSON.stringify({ format: 1, run: run && { ...unfinished, ...run } }),
      0o600,
    );
  let now = '';
  const check = async () => {
    if (now === 'b') await journal({ order });
    return { healthy: now === '.', detail: 'no answer' };
  };
  const task = supervise(
    { unit, probe: { check }, restartAfter: 60_000 },
    services,
    createNodeState(ports.files),
    { ports, signal },
  );
  let restarts = '';
  for (now of script) {
    await journal({ u: { order }, p: {} }[now]);
    if (now === 'r') await services.restart(unit);
    if (now === 's') await services.stop(unit);
    const before = jobs.length;
    await task().catch(() => undefined);
    restarts += jobs.length > before ? 'R' : '-';
    await ports.clock.sleep(30_000, signal);
  }
  return restarts;
}

const unfinished = { id: 'run', checksum: 'new', plan: emptyPlan, done: [], finished: false };
const order = {
  claim: '',
  vocabulary: 'gep',
  attempt: { checksum: 'new', bootID: 'boot-1', started: '2026-01-01T00:00:00Z' },
};

describe('supervision', () => {
  it.each([
    ['restarts after a minute, and again a minute later', '.xxxxx.', '---R-R-'],
    ['does not cut off a slow start', 'aaaaaxx', '------R'],
    ['forgives short failures', 'xx.xx.', '------'],
    ['pauses for an update, and counts anew afterwards', 'xxuuuxxx', '-------R'],
    ['gives way to an update that begins during the probe', 'xxb', '---'],
    ['goes on while a plain change is stuck', 'ppp', '--R'],
    ['gives a minute to a unit that a config restarted', 'xxrxx', '----R'],
    ['does not start a unit that an unfinished change stopped', 'xsppp', '-----'],
    ['starts a unit that a failed update left stopped', 'suxxx', '----R'],
  ])('%s', async (_, script, restarts) => {
    expect(await restartsIn(script, await settledNode())).toBe(restarts);
  });

  it('leaves a kubelet alone that no config wants to run', async () => {
    expect(await restartsIn('xxxx', createMemoryNode())).toBe('----');
    const disabled = { ...config(), status: { extensionUnits: [{ name: unit, enable: false }] } };
    expect(await restartsIn('xxxx', await settledNode(disabled))).toBe('----');
  });
});

it('jobs of one unit take turns, also after a failure', async () => {
  const { ports } = createMemoryNode();
  const events: string[] = [];
  const job = async (): Promise<void> => {
    events.push('begin');
    await ports.clock.sleep(1, signal);
    events.push('end');
    throw new Error('failed');
  };
  const services = shareServices({ ...ports.services, restart: job, stop: job }, ports.clock);
  await Promise.allSettled([services.restart(unit), services.stop(unit)]);
  expect(events).toEqual(['begin', 'end', 'begin', 'end']);
});
