import { afterEach, describe, expect, it } from '@jest/globals';
import { until } from '@gardener-inplace-tests/cluster/until';
import { hasProc, type QuickstartProcess, startQuickstart } from './quickstart-process.js';

// On two busy cores, the start of 15 agents alone can take a minute.

let quickstart: QuickstartProcess;
afterEach(() => quickstart.dispose());

(hasProc ? describe : describe.skip)('on Linux, an interrupted quickstart leaves neither process nor directory', () => {
  it.each([
    ['SIGTERM', 'Creating a Shoot', 143],
    ['SIGINT', 'of 15 nodes have joined', 130],
    ['SIGHUP', '15 nodes are ready', 129],
  ] as const)('%s, sent once it says "%s", ends it with %i', async (signal, moment, code) => {
    quickstart = startQuickstart();
    await quickstart.said(moment);
    expect(quickstart.leftovers()).not.toEqual([]);
    quickstart.child.kill(signal);
    const { code: exitCode, errors } = await quickstart.ended;
    expect([exitCode, errors]).toEqual([code, '']);
    expect(quickstart.leftovers()).toEqual([]);
  });

  it('changes nothing when the signal comes twice', async () => {
    quickstart = startQuickstart();
    await quickstart.said('Creating a Shoot');
    quickstart.child.kill('SIGINT');
    quickstart.child.kill('SIGTERM');
    quickstart.child.kill('SIGINT');
    expect([130, 143]).toContain((await quickstart.ended).code);
    expect(quickstart.leftovers()).toEqual([]);
  });

  it('leaves no process even where SIGKILL gives it no time to end them', async () => {
    quickstart = startQuickstart();
    await quickstart.said('15 nodes are ready');
    expect(quickstart.processes().length).toBeGreaterThan(15);
    quickstart.child.kill('SIGKILL');
    await until('the end of its processes', () => quickstart.processes().length === 0);
    expect(quickstart.processes()).toEqual([]);
  });
});
