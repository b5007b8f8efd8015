// An application crashes on the first updated node of a pool under `roll`.
import { type Pod, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { Given } from '../run-command.js';
import {
  candidate,
  interruptAt,
  type ShootCluster,
  startShootCluster,
  withoutStrategyNote,
} from './shoot-cluster.js';

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b']);
});
afterEach(() => shoot.stop());

const at = (time: string): Given => ({ now: () => new Date(`2026-11-30T${time}:00Z`) });
const running = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const crashing = {
  phase: 'Running',
  conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: '2026-11-30T12:00:00Z' }],
  containerStatuses: [
    {
      ready: false,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 1 } },
    },
  ],
};

function putPod(nodeName: string, status: object): void {
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-7d9f', uid: 'web', controller: true },
  ];
  const labels = { 'pod-template-hash': '7d9f' };
  const metadata = {
    namespace: 'lab',
    name: `web-${nodeName}`,
    labels,
    ownerReferences,
    creationTimestamp: '2026-11-30T12:00:00Z',
  };
  shoot.cluster.store.put(resources.pods, { metadata, spec: { nodeName }, status } as Pod);
}

const headlineAt = async (time: string): Promise<string | undefined> =>
  (await shoot.run('status', at(time))).stdout.split('\n')[0];
const stopped = 'stopped: Deployment lab/web crashes on updated node a';

/** The canary `a` is updated at noon, and a pod crashes there. */
async function crashOnCanary(): Promise<void> {
  putPod('b', running);
  await shoot.run('roll gpu --yes --canary 1 --soak 30m', interruptAt('lasts until'));
  putPod('a', crashing);
}

async function confirmFailure(): Promise<void> {
  await crashOnCanary();
  await shoot.run('roll gpu --yes', { ...interruptAt(stopped), ...at('12:06') });
}

it('status says "waiting" until the failure is confirmed, and then "stopped"', async () => {
  await crashOnCanary();
  expect(await headlineAt('12:01')).toMatch(/^gpu: waiting\. .*pod lab\/web-a is crash-looping/);
  expect(await headlineAt('12:06')).toBe(
    'gpu: stopped. Deployment lab/web crashes on updated node a.',
  );
});

it('status does not say "stopped" without roll, because Gardener goes on', async () => {
  shoot.finish('a');
  putPod('b', running);
  putPod('a', crashing);
  expect(await headlineAt('12:06')).toMatch(/^gpu: waiting\. /);
});

it('roll exits with 1 once the stop needs manual action, with the cause once and a list of remedies', async () => {
  await confirmFailure();
  const { code, stdout, stderr } = await shoot.run('roll gpu --yes', at('12:17'));
  expect(code).toBe(1);
  expect(stdout).toContain('  kubectl cordon a\n');
  expect(withoutStrategyNote(stderr).split('\n').slice(-7)).toEqual([
    'error: on canary a, pod lab/web-a is crash-looping, while Deployment lab/web is healthy on nodes without the update (CANARY_UNHEALTHY)',
    '  where: pool gpu',
    '  help: resolve this, then run this command again to continue',
    '    - repair the application if lab/web is at fault, or else give the pool a fixed version',
    '    - to get it back onto old nodes, cordon all updated nodes and delete its failing pods (see kubectl inplace explain gpu)',
    '    - to accept the version anyway, run kubectl inplace set-aside lab/web --because accepted --pool gpu',
    '',
  ]);
});

it('roll --follow stays, and logs the remedies', async () => {
  await confirmFailure();
  const { code } = await shoot.run('roll gpu --yes --follow', {
    ...interruptAt('to accept the version anyway'),
    ...at('12:17'),
  });
  expect(code).toBe(130);
});

it('a rerun after a repair waits for the workload, and finishes', async () => {
  await confirmFailure();
  expect((await shoot.run('roll gpu --yes', at('12:17'))).code).toBe(1);
  putPod('a', running);
  let clock = at('12:20');
  const write = (line: string): void => {
    if (line.includes('stopped: ')) clock = at('12:22');
    // The loop plans again when an object changes.
    putPod('a', { ...running, message: line });
  };
  const { code } = await shoot.run('roll gpu --yes --soak 0s --canary 0', {
    stdout: { write },
    now: () => clock.now!(),
  });
  expect([code, shoot.selections]).toEqual([0, ['a', 'b']]);
});

it('a rerun with --wait waits for Gardener to mark the nodes for the fix', async () => {
  await confirmFailure();
  const interrupt = new AbortController();
  function write(line: string): void {
    if (line.includes(stopped) && shoot.selections.length === 1) shoot.put('a', candidate);
    if (line.includes('node/a selected')) interrupt.abort();
  }
  const { code } = await shoot.run('roll gpu --yes --wait 10m', {
    stdout: { write },
    signal: interrupt.signal,
    ...at('12:17'),
  });
  expect([code, shoot.selections]).toEqual([130, ['a', 'a']]);
});

it('status and the error of roll name a hold that blocks the fix', async () => {
  await confirmFailure();
  shoot.put('a', candidate);
  await shoot.run('hold a');
  await shoot.run('roll gpu --yes', { ...interruptAt(stopped), ...at('12:20') });
  expect(await headlineAt('12:21')).toBe(
    'gpu: stopped. Deployment lab/web crashes on updated node a, and the update of a is blocked (HELD).',
  );
  const { code, stderr } = await shoot.run('roll gpu --yes', at('12:31'));
  expect([code, stderr]).toEqual([
    1,
    expect.stringMatching(/\n {4}- unblock the update of a: held .* kubectl inplace release a\n/),
  ]);
});

it('status says "updating" while the fix is installed, and "waiting" until the workload has run on it', async () => {
  await confirmFailure();
  shoot.onSelected = () => undefined;
  shoot.put('a', candidate);
  await shoot.run('roll gpu --yes', { ...interruptAt('node/a selected'), ...at('12:08') });
  expect(await headlineAt('12:09')).toBe(
    'gpu: updating. The other nodes follow once lab/web runs on an updated node again.',
  );
  shoot.finish('a');
  expect(await headlineAt('12:10')).toMatch(/^gpu: waiting\. /);
});
