// An in-place update from start to end. Read this file first; each step is a function in update.ts
// or bad-image.ts.
import { join } from 'node:path';
import { renderTimeline } from '@gardener-inplace/cli';
import { createObserver } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { automatic, expectationsOf, manual, readManifests } from '@gardener-inplace-tests/cluster';
import {
  recordPhases,
  runDemo,
  showSummary,
  startStage,
  writeTimeline,
} from '@gardener-inplace-tests/cluster/demo';
import { stopBadImage } from './bad-image.js';
import {
  createShoot,
  planPath,
  requestUpdate,
  rollAutomaticPool,
  selectByHand,
  showResult,
  skipMinorVersion,
} from './update.js';

// runDemo reads the options, reports errors, and carries out `undo` however the run ends.
await runDemo(async ({ options, screen, undo }) => {
  const manifests = await readManifests(options.manifests ?? join(import.meta.dirname, '..'));

  // A Kubernetes API server in memory.
  const cluster = await startTestCluster();
  await undo.add(() => cluster.stop());

  // The observer shares no code with the controller, and checks every write against the invariants
  // of a rollout.
  const observer = createObserver(expectationsOf(manifests));
  cluster.onWrite((write) => observer.see(write));
  const phases = recordPhases(cluster);

  // Our webhook, controller and node agents run as processes. The rest of Gardener and Kubernetes
  // is simulated.
  const stage = await startStage({
    cluster,
    observer,
    manifests,
    screen,
    undo,
    keep: options.keep,
  });

  await createShoot(stage);
  await skipMinorVersion(stage);
  planPath(stage);
  await requestUpdate(stage);
  await rollAutomaticPool(stage);
  await selectByHand(stage);
  await showResult(stage);
  showSummary(stage);

  const { maxUnavailable } = stage.views.report(automatic).budget;
  const page = renderTimeline('The rollout of the demo Shoot', [
    phases.timeline(automatic, maxUnavailable),
    phases.timeline(manual),
  ]);
  screen.line(`open the timeline in a browser: ${await writeTimeline(page, options.timeline)}`);

  await stopBadImage(stage);
  screen.line(`done after ${screen.seconds()} s`);
});
