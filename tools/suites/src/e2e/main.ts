import { ControlPlaneProblem, findControlPlane, withOwnLogs } from '@gardener-inplace-tools/cluster/control-plane';
import { type Suite, Unavailable } from '../checks/check.js';
import { prometheusChecks } from './prometheus/suite.js';
import { declaredFeatures } from './declared-features/suite.js';
import { image } from './image/suite.js';
import { manifests } from './manifests/suite.js';
import { webhookDown } from './manifests/webhook-down.js';
import { scenes } from './real-node/scenes/scenes.js';
import { realNode } from './real-node/suite.js';
import { lifeChecks } from './simulation/life/life.js';
import { rolloutChecks } from './simulation/rollout/rollout.js';

const names = process.argv.slice(2).filter((argument) => argument !== '--require');
const askedScenes = names.filter((name) => scenes.has(name));
const asked = names.flatMap((name) => (name === 'simulation' ? ['life', 'rollout'] : [scenes.has(name) ? 'real-node' : name]));

/** `rollout` is last: it goes on to listen to signals, and would end the process before another suite has cleaned up. */
const suites: Readonly<Record<string, Suite>> = {
  'declared-features': declaredFeatures,
  manifests,
  'webhook-down': webhookDown,
  prometheus: prometheusChecks,
  image,
  'real-node': () => realNode(askedScenes),
  life: lifeChecks,
  rollout: rolloutChecks,
};

const totals = { passed: 0, failed: 0, skipped: 0 };

/** With `--require`, a suite that can't run here has failed. */
const isRequired = process.argv.includes('--require');

const skip = (count: number, reason: string): void => {
  console.log(`${isRequired ? 'FAIL' : 'skipped:'} ${reason}`);
  totals[isRequired ? 'failed' : 'skipped'] += count;
};

const run = async (name: string, suite: Suite): Promise<void> => {
  console.log(`-- ${name}`);
  try {
    for await (const { title, figures, problems } of suite()) {
      const isFine = problems.length === 0;
      totals[isFine ? 'passed' : 'failed'] += 1;
      console.log(`${isFine ? 'ok  ' : 'FAIL'} ${title}${figures === undefined ? '' : ` (${figures})`}`);
      for (const problem of problems.slice(0, 20)) console.log(`     ${problem}`);
      if (problems.length > 20) console.log(`     and ${problems.length - 20} more`);
    }
  } catch (error) {
    if (error instanceof Unavailable) return skip(1, `${name}: ${error.message}`);
    totals.failed += 1;
    console.log(`FAIL ${name} did not end:`, error instanceof ControlPlaneProblem ? `${error.code}: ${error.message}` : error);
  }
};

const unknown = asked.filter((name) => !Object.hasOwn(suites, name));
const wanted = Object.entries(suites).filter(([name]) => asked.length === 0 || asked.includes(name));
const found = findControlPlane();
if (unknown.length > 0) {
  console.error(`unknown suite ${unknown.join(', ')}; known: ${Object.keys(suites).join(', ')}`);
  console.error(`scenes of real-node: ${[...scenes.keys()].join(', ')}`);
  totals.failed += unknown.length;
} else if (found.from === 'nowhere') {
  skip(wanted.length, `no control plane: ${found.reason}`);
} else if (found.from === 'kubeconfig') {
  skip(wanted.length, 'KUBECONFIG is set, and the suites need clusters of their own');
} else {
  for (const [name, suite] of wanted) {
    const { failed } = totals;
    await withOwnLogs(name, () => run(name, suite).then(() => totals.failed === failed));
  }
}
console.log(`${totals.passed} passed, ${totals.failed} failed, ${totals.skipped} skipped`);
process.exitCode = totals.failed === 0 ? 0 : 1;
