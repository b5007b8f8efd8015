import { afterEach, describe, expect, it } from '@jest/globals';
import { until } from '@gardener-inplace-tests/cluster/until';
import { hasProc, type QuickstartProcess } from './quickstart-process.js';
import { nodeCount, startSmallQuickstart } from './small-quickstart.js';

let quickstart: QuickstartProcess;
afterEach(() => quickstart.dispose());

(hasProc ? describe : describe.skip)(
  'on Linux, an interrupted quickstart leaves neither process nor directory',
  () => {
    it.each([
      ['SIGTERM', 'Creating a Shoot', 143],
      ['SIGINT', `of ${nodeCount} nodes have joined`, 130],
      ['SIGHUP', `${nodeCount} nodes are ready`, 129],
    ] as const)('%s, sent once it says "%s", ends it with %i', async (signal, moment, code) => {
      quickstart = startSmallQuickstart();
      await quickstart.said(moment);
      expect(quickstart.leftovers()).not.toEqual([]);
      quickstart.child.kill(signal);
      const { code: exitCode, errors } = await quickstart.ended;
      expect([exitCode, errors]).toEqual([code, '']);
      expect(quickstart.leftovers()).toEqual([]);
    });

    it('changes nothing when the signal comes twice', async () => {
      quickstart = startSmallQuickstart();
      await quickstart.said('Creating a Shoot');
      quickstart.child.kill('SIGINT');
      quickstart.child.kill('SIGTERM');
      quickstart.child.kill('SIGINT');
      expect([130, 143]).toContain((await quickstart.ended).code);
      expect(quickstart.leftovers()).toEqual([]);
    });

    it('leaves no process even where SIGKILL gives it no time to end them', async () => {
      quickstart = startSmallQuickstart();
      await quickstart.said(`${nodeCount} nodes are ready`);
      expect(quickstart.processes().length).toBeGreaterThan(nodeCount);
      quickstart.child.kill('SIGKILL');
      await until('the end of its processes', () => quickstart.processes().length === 0);
      expect(quickstart.processes()).toEqual([]);
    });
  },
);
