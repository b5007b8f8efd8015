import { marks } from '@gardener-inplace/api';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from './landscape/landscape.js';
import { namespace, poolFixture } from './landscape/pools.js';
import { runCommand } from './run-command.js';

let landscape: Landscape;
const inplace = (line: string) =>
  runCommand(['--kubeconfig', landscape.kubeconfig, `-n=${namespace}`, ...line.split(' ')], {
    version: '1.2.3',
  });

beforeAll(async () => {
  landscape = await startLandscape([poolFixture('workers', 'Manual', 2)]);
  landscape.changeNode('workers-1', (node) => ({
    ...node,
    metadata: { ...node.metadata, labels: { [marks.pool]: 'workers' } },
  }));
});

afterAll(() => landscape.stop());

describe('flags before the command', () => {
  it.each([
    ['-o json status workers', 'status workers -o json'],
    ['-A --request-timeout 5s status', 'status -A'],
    ['-h explain', 'explain --help'],
  ])('%s is %s', async (before, after) => {
    const usual = await landscape.inplace(
      ...after.split(' '),
      '--kubeconfig',
      landscape.kubeconfig,
    );
    expect(await inplace(before)).toEqual({ ...usual, code: 0 });
  });

  it.each(['version', '--version', '--context gone version'])(
    'do not get in the way of %s',
    async (line) => {
      expect(await inplace(line)).toEqual({
        code: 0,
        stdout: 'kubectl-inplace 1.2.3\n',
        stderr: '',
      });
    },
  );

  it.each([
    ['--context status', 'no command specified'],
    ['--yes status', "unknown option '--yes'"],
    ['hold workers-1 --reason --dry-run=client', "option '--reason' argument is ambiguous"],
  ])('%s is refused', async (line, detail) => {
    expect(await inplace(line)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(detail),
    });
  });
});

describe('a typo', () => {
  it.each([
    ['stauts', 'status'],
    ['drain', 'drain-check'],
    ['help simulat', 'simulate'],
    ['roll workers --canry 1', '--canary'],
    ['roll workers -canary=1', '--canary'],
    ['--namspace foo status', '--namespace'],
    ['status --ALL', '--all-namespaces'],
    ['status -o jsno', 'json'],
    ['simulate --order zone-by-zoen', 'zone-by-zone'],
    ['drain-check --fail-on block', 'blocks'],
    ['select workers-1 --dry-run=Client', 'client'],
    ['set-aside workers-1 --because repiar', 'repair'],
    ['manifests conducter', 'conductor'],
    ['status wrokers', 'workers'],
    ['explain worker-2', 'workers or workers-2'],
    ['retry worker-1', 'workers-1'],
    ['hold worker-1', 'workers-1'],
    ['set-aside worker-1 --because gone', 'workers-1'],
    ['drain-check wrokers', 'workers'],
    ['pause wrokers', 'workers'],
    ['roll wrokers --yes', 'workers'],
  ])('in "%s" gets the suggestion %s', async (line, meant) => {
    expect(await inplace(line)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(`help: did you mean ${meant}?`),
    });
  });

  it.each(['frobnicate', 'status -x', 'status --canry', 'status -o svg', 'status gpu'])(
    'is not assumed in "%s"',
    async (line) => {
      expect(await inplace(line)).toEqual({
        code: 1,
        stdout: '',
        stderr: expect.not.stringContaining('did you mean'),
      });
    },
  );
});

describe('a switch with a value', () => {
  it.each([
    ['status --watch=false --help=false -A=0 -R=False', 'status'],
    ['select workers-1 --yes -y=false', 'select workers-1'],
    ['select workers-1 --all=false --dry-run=client', 'select workers-1 --dry-run=client'],
    ['release workers-1 --exit-code=false', 'release workers-1'],
    ['release workers-1 --exit-code=true', 'release workers-1 --exit-code'],
    ['set-aside workers-1 --undo=false', 'set-aside workers-1'],
    ['manifests agent --pools a --no-heartbeat=false', 'manifests agent --pools a'],
  ])('%s is %s', async (line, plain) => {
    expect(await inplace(line)).toEqual(await inplace(plain));
  });

  it('overrides a policy file with false', async () => {
    const words =
      'manifests conductor --image a -n b --pools gpu --policy - --wait-for-pods=false'.split(' ');
    expect((await runCommand(words, { stdin: 'waitForPods: true' })).stdout).toContain(
      'waitForPods: false',
    );
  });
});
