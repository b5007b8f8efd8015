// The typed API of client-node drops the fields that it does not know. No answer may be wrong
// because of that without a warning.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startControlPlane } from '../../tests/cluster/control-plane/dist/index.js';

const needs = (...value) => ({ ok: true, value });

/**
 * The answers for raw JSON. Two answers would also be equal if the server had dropped the fields.
 */
const rawAnswers = (source) => ({
  createNodeFeatureIndex: [`${source}-new`],
  declaredFeaturesHandler: [true, false],
  'requiredForScheduling 1.36': [needs(), needs('RestartAllContainersOnContainerExits')],
  'requiredForScheduling 1.37': [
    needs('VolumeBindMountOptions'),
    needs('RestartAllContainersOnContainerExits'),
  ],
});

/** The field that each question reads and this major drops. */
const droppedFields = (major) => ({
  ...(major === '1' && {
    createNodeFeatureIndex: 'status.declaredFeatures',
    declaredFeaturesHandler: 'status.declaredFeatures',
  }),
  'requiredForScheduling 1.37': 'bindMountOptions',
});

/** An answer that a dropped field may change is refused. Every other one is that for raw JSON. */
function checkAnswers(output, sources, major) {
  const lines = output.trim().split('\n');
  const results = lines.map((line) => JSON.parse(line));
  assert.deepEqual([...new Set(results.map(({ source }) => source))], sources);
  for (const { source, question, expected, answer } of results) {
    const place = `${question} for ${source} objects`;
    const known = rawAnswers(source)[question];
    if (known !== undefined) {
      assert.deepEqual(expected, known, `${place}: raw JSON gives ${JSON.stringify(expected)}`);
    }
    // Watch events bypass the client's classes.
    const field = source === 'watched' ? undefined : droppedFields(major)[question];
    const answers = `${JSON.stringify(answer)}, and for raw JSON ${JSON.stringify(expected)}`;
    const message = `${place}: ${answers}`;
    if (field === undefined) assert.deepEqual(answer, expected, message);
    else assert.match(JSON.stringify(answer), new RegExp(`drops .*${field}`), message);
  }
}

/**
 * Runs lists-and-informers.ts against a new control plane. Lists and informers get a process each.
 *
 * @param {string} project the folder in which the program is compiled
 * @param {string} major
 * @param {(args: string[], env: Record<string, string>) => Promise<string>} runNode resolves with
 *   the output
 * @throws AssertionError, or ControlPlaneProblem if the control plane is not built
 */
export async function tryRealServer(project, major, runNode) {
  const cluster = await startControlPlane({
    controllers: [],
    featureGates: { VolumeBindMountOptions: true },
  });
  try {
    assert.ok(
      cluster.isOurs,
      'this check creates nodes and needs a feature gate, so it starts its own cluster: unset KUBECONFIG',
    );
    const env = { KUBECONFIG: join(project, 'real-kubeconfig') };
    writeFileSync(env.KUBECONFIG, cluster.kubeconfig());
    checkAnswers(await runNode(['lists-and-informers.js', 'lists'], env), ['listed'], major);
    checkAnswers(
      await runNode(['lists-and-informers.js', 'informers'], env),
      ['synced', 'watched'],
      major,
    );
  } finally {
    await cluster.stop();
  }
}
