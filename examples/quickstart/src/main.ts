import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { type Node, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { createObserver } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { admit, comeToRest, comeUp, refuse, rollAutomatic, selectByHand, showPath, type Stage } from './acts.js';
import { stopBadImage } from './bad-image.js';
import { close } from './closing.js';
import { interruption } from '@gardener-inplace-tools/cluster';
import { startLandscape } from '@gardener-inplace-tools/cluster';
import { expectationsOf, readManifests } from '@gardener-inplace-tools/cluster';
import { automatic, manual } from '@gardener-inplace-tools/cluster';
import { describeProblem, QuickstartProblem } from '@gardener-inplace-tools/cluster';
import { createScreen } from './screen.js';
import { createPhaseLog, writeTimeline } from './timeline.js';
import { createUndo, type Undo } from '@gardener-inplace-tools/cluster';
import { badImage } from '@gardener-inplace-tools/cluster';
import { createViews } from '@gardener-inplace-tools/cluster';

const usage = `usage: npm start -- [--manifests DIRECTORY] [--timeline FILE] [--keep]
       gardener-inplace [the same options]

Changes a Shoot and updates its nodes in place, on an in-memory API server. Then it tries a bad image, which is stopped.
  --manifests  directory with cloudprofile.yaml, shoot.yaml, nodes.yaml and workloads.yaml
  --timeline   HTML file for the rollout's timeline (default: ~/.cache/gardener-inplace/timeline.html)
  --keep       keep the machines' files and the logs`;

const home = join(import.meta.dirname, '..');

interface Options {
  readonly directory: string;
  readonly keep: boolean;
  readonly timeline: string | undefined;
}

/** The whole job. What it starts is undone by whoever called it. */
async function run({ directory, keep, timeline }: Options, undo: Undo): Promise<void> {
  const started = Date.now();
  const screen = createScreen(process.stdout, process.stdout.isTTY, started);
  const manifests = await readManifests(directory);
  const cluster = await startTestCluster();
  await undo.add(() => cluster.stop());
  const observer = createObserver(expectationsOf(manifests));
  cluster.onWrite((write) => observer.see(write));
  const phases = createPhaseLog();
  cluster.onWrite(({ resource, after, at }) => {
    if (resource.kind === resources.nodes.kind && after !== undefined) phases.see(after as Node, at);
  });
  const ground = { server: cluster.url, kubeconfig: () => cluster.kubeconfig() };
  // CI names a folder, and keeps it if the run fails.
  const logs = process.env['GARDENER_INPLACE_LOGS'] || undefined;
  const landscape = await startLandscape({ ground, manifests, keep, logs, imageWithoutGPUs: badImage, undo });
  const views = createViews((resource) => cluster.store.list(resource));
  const stage: Stage = { cluster, observer, landscape, manifests, screen, views };
  if (keep) screen.line(`files and logs are in ${landscape.directory}`);
  await comeUp(stage);
  await refuse(stage);
  showPath(stage);
  await admit(stage);
  await rollAutomatic(stage);
  await selectByHand(stage);
  await comeToRest(stage);
  close(stage);
  const timelines = [phases.timeline(automatic, views.report(automatic).budget.maxUnavailable), phases.timeline(manual, undefined)];
  screen.line(`open the timeline in a browser: ${await writeTimeline(timelines, timeline)}`);
  await stopBadImage(stage);
  screen.line(`done after ${((Date.now() - started) / 1000).toFixed(1)} s`);
}

/** Runs until the job ends, fails or is interrupted; whatever it was, nothing is left behind. Resolves with the exit code. */
async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      manifests: { type: 'string' },
      timeline: { type: 'string' },
      keep: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) {
    console.log(usage);
    return 0;
  }
  const undo = createUndo();
  const job = run({ directory: values.manifests ?? home, keep: values.keep ?? false, timeline: values.timeline }, undo).then(
    () => ({ code: 0 }),
    (error: unknown) => ({ code: 1, error }),
  );
  const ended = await Promise.race([job, interruption().then((code) => ({ code }))]);
  if ('error' in ended) console.error(describe(ended.error));
  await undo.run();
  return ended.code;
}

function describe(error: unknown): string {
  if (error instanceof QuickstartProblem) return describeProblem(error);
  const detail = error instanceof Error ? error.message : 'for an unknown reason';
  const help = isKubeError(error) ? 'correct the manifest that the API server refuses' : 'see npm start -- --help';
  return [`QUICKSTART_FAILED: ${detail}`, `  where: ${isKubeError(error) ? 'the API server' : 'the quickstart'}`, `  help:  ${help}`].join(
    '\n',
  );
}

main().then(
  (code) => process.exit(code),
  (error: unknown) => {
    console.error(describe(error));
    process.exit(1);
  },
);
