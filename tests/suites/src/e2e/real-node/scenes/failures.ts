import { setTimeout as sleep } from 'node:timers/promises';
import { marks } from '@gardener-inplace/api';
import { commandRuns, nextVersion } from '../pool/operating-system.js';
import {
  conditionOf,
  differencesOf,
  fails,
  getNode,
  hasFailed,
  listNodes,
  recovers,
  same,
  type Scene,
} from '../stage.js';

/** The image of the next minor has a kubelet that exits at once. */
export const brokenKubelet: Scene = async (stage) => {
  const before = stage.state();
  const os = nextVersion(before.os);
  const kubelet = nextVersion(before.kubelet);
  stage.registry.tag('kubelet:broken', `kubelet:${kubelet}`);
  await stage.update({ os, kubelet });
  await fails(stage, 'a node whose new kubelet cannot start has failed', /KUBELET_UNHEALTHY/);
  stage.check(
    'its operating system was left alone',
    same('runs', await commandRuns(stage.machine.drive, os), 0),
  );
  // With the default timeout, the Node is unreachable long before the update fails.
  await stage.until(
    'the Node is unreachable',
    async () => conditionOf(await getNode(stage), 'Ready')?.status === 'Unknown',
  );
  await stage.update(before);
  await recovers(stage, 'after a revert, it runs the previous kubelet again');
};

/** With these settings a kubelet answers its health check, and exits a moment later. */
const missingCgroup = {
  kubeReserved: { memory: '200Mi', cpu: '100m' },
  systemReserved: { memory: '100Mi' },
  enforceNodeAllocatable: ['pods', 'system-reserved'],
  systemReservedCgroup: '/not-there',
};
/** Longer than the controller needs to select the next node. */
const noSelectionMilliseconds = 10_000;

export const crashLoop: Scene = async (stage) => {
  const before = stage.state();
  await stage.update({ kubeletSettings: missingCgroup });
  await fails(stage, 'a node whose kubelet keeps restarting has failed', /KUBELET_UNHEALTHY/);
  await sleep(noSelectionMilliseconds);
  const others = (await listNodes(stage)).filter((node) => !hasFailed(node));
  stage.check('the pool halts, and the other node stays as it was', [
    ...same('other nodes', others.length, 1),
    ...others
      .flatMap((node) => differencesOf(node, before))
      .filter((problem) => !problem.endsWith(marks.candidate)),
  ]);
  await stage.update({ kubeletSettings: { kubeReserved: missingCgroup.kubeReserved } });
  await recovers(stage, 'after a correction, the rollout finishes');
};
