import { marks, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { candidate, gpuNode, type ShootCluster, startShootCluster } from './shoot-cluster.js';

describe("an agent's failure message of 100 kB", () => {
  const message = `disk full${'\n\u001Bcno space left, giving up'.repeat(3300)}`;
  let shoot: ShootCluster;
  beforeEach(async () => {
    shoot = await startShootCluster(['b']);
    const node = gpuNode(
      'a',
      { ...candidate, [marks.selected]: 'true', [marks.updateResult]: 'failed' },
      'UpdateFailed',
    );
    shoot.cluster.store.put(resources.nodes, {
      ...node,
      metadata: { ...node.metadata, annotations: { [marks.updateFailedReason]: message } },
    });
  });
  afterEach(() => shoot.stop());

  it.each(['status', 'status -o wide', 'explain a', 'explain gpu', 'roll gpu --yes'])(
    'is cut by %s, which keeps its start and the advice',
    async (line) => {
      const { stdout, stderr } = await shoot.run(line);
      expect(stdout + stderr).toMatch(
        /disk full \\x1b.* \[\d+ characters left out\] .*kubectl inplace retry/s,
      );
      expect(Math.max(...(stdout + stderr).split('\n').map(({ length }) => length))).toBeLessThan(
        1200,
      );
    },
  );

  it.each(['status', 'status -o wide', 'explain a', 'explain gpu', 'lint'])(
    'leaves a long command of %s whole',
    async (line) => {
      const { stdout, stderr } = await shoot.run(
        `${line} --kubeconfig ${'/'.repeat(300)}${shoot.kubeconfig}`,
      );
      const cut = (stdout + stderr).match(/characters left out.*(\n +(- )?fix .*)?/g) ?? [];
      // The same advice is given only once.
      const advised = cut.filter((each) => each.includes('fix the cause'));
      expect(advised).not.toEqual([]);
      for (const message of advised) expect(message).toContain('run kubectl inplace retry a ');
    },
  );

  it('is cut in the summary of a large pool', async () => {
    for (let index = 0; index < 100; index++) shoot.put(`node-${index}`, candidate);
    let text = '';
    await shoot.run('status', {
      stdout: {
        isTTY: true,
        write: (more) => {
          text += more;
        },
      },
    });
    expect([text.includes('characters left out'), text.length < 3000]).toEqual([true, true]);
  });

  it.each(['json', 'yaml'])('is complete in -o %s', async (format) => {
    const { stdout } = await shoot.run(`explain a -o ${format}`);
    expect(parse(stdout)).toMatchObject({
      report: { detail: expect.stringContaining(message), blocker: { cause: message } },
    });
  });
});
