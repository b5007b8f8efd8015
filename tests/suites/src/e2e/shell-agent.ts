// The protocol of GEP-0031 between `runNodeRollout` and an agent that knows none of our packages: a
// shell script around kubectl.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createPrograms, programOf } from '@gardener-inplace-tests/cluster';
import { startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources, type Vocabulary } from '@gardener-inplace/api';
import { runNodeRollout } from '@gardener-inplace/controller';
import { createKubeClient, createLogger } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { memoryHost, startKubelets } from '@gardener-inplace/simulation';
import type { Check, Story, StoryContext } from '../checks/check.js';
import { eventually, unless } from '../checks/eventually.js';
import { version } from './declared-features/features.js';

export const agentExampleFile = (path: string): string =>
  join(
    dirname(
      createRequire(import.meta.url).resolve(
        '@gardener-inplace-examples/custom-agent/package.json',
      ),
    ),
    path,
  );

const limitSeconds = 180;
/** Notes each call, and fails at the first of the pool. */
const update = 'echo "$1 $2" >>"$0"; [ "$(wc -l <"$0")" -gt 1 ]';

export const shellAgent: Story = async function* (context) {
  const stage = await raiseStage(context);
  for (const vocabulary of ['gep', 'shipped'] as const) yield* rollIn(vocabulary, stage, context);
};

async function* rollIn(
  vocabulary: Vocabulary,
  stage: Awaited<ReturnType<typeof raiseStage>>,
  { undo, report }: StoryContext,
) {
  const { client, folder, kubectl, inplace } = stage;
  const letters = ['a', 'b', 'c'];
  const nameOf = (letter: string): string => `${vocabulary}-${letter}`;
  const labels = { pool: vocabulary };
  const callsFile = join(folder, `${vocabulary}.calls`);
  await writeFile(callsFile, '');
  for (const letter of letters) {
    await stage.addNode(nameOf(letter), labels, ['sh', '-c', update, callsFile, letter]);
  }

  let target = 'v2';
  let strategy: 'AutoInPlaceUpdate' | 'ManualInPlaceUpdate' = 'ManualInPlaceUpdate';
  let state = '';
  const stopping = new AbortController();
  const running = runNodeRollout(
    {
      client,
      labels,
      lease: { namespace: 'default', name: vocabulary },
      policy: { vocabulary },
      target: () => target,
      updateStrategy: () => strategy,
      onApplied: ({ isComplete, blocker }) => {
        state = isComplete ? 'complete' : `${blocker?.code}`;
      },
      onWarning: report,
    },
    stopping.signal,
  );
  running.catch((error: unknown) => report(String(error)));
  await undo.add(() => {
    stopping.abort();
    return running;
  });

  /**
   * Waits for the phases of the nodes, the calls of the update so far, and the state of the pool.
   */
  function reaches(title: string, wanted: string): Promise<Check> {
    async function look() {
      const { items } = await client.list<Node>(resources.nodes, {
        labelSelector: `pool=${vocabulary}`,
      });
      const calls = (await readFile(callsFile, 'utf8')).trim().replaceAll('\n', ', ');
      const actual = `${items.map((node) => decodeNode(node).phase).join(' ')}; ${calls}; ${state}`;
      return { problems: unless(actual.startsWith(wanted), actual) };
    }
    return eventually(`${vocabulary}: ${title}`, look, limitSeconds);
  }

  yield await reaches('the nodes of a manual pool wait', 'Candidate Candidate Candidate; ; MANUAL');
  await kubectl('label', 'node', nameOf('c'), `${marks.selected}=true`);
  yield await reaches('a selected node is updated, and fails', 'Candidate Candidate Failed; c v2;');
  await kubectl(
    'label',
    'node',
    nameOf('c'),
    `${vocabulary === 'gep' ? marks.updateFailed : marks.updateResult}-`,
  );
  yield await reaches(
    'removing the failure label retries, and the success label completes',
    'Candidate Candidate Idle; c v2, c v2;',
  );
  strategy = 'AutoInPlaceUpdate';
  const first = 'c v2, c v2, a v2, b v2';
  yield await reaches(
    'the automatic strategy finishes the pool',
    `Idle Idle Idle; ${first}; complete`,
  );
  strategy = 'ManualInPlaceUpdate';
  target = 'v3';
  yield await reaches(
    'the next target waits under the manual strategy',
    `Candidate Candidate Candidate; ${first}; MANUAL`,
  );
  await inplace('select', nameOf('b'), '--yes');
  yield await reaches(
    'the plugin selects a node for it',
    `Candidate Idle Candidate; ${first}, b v3;`,
  );
}

async function raiseStage({ undo, report }: StoryContext) {
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-shell-agent-'));
  await undo.add(() => rm(folder, { recursive: true }));
  const controlPlane = await startControlPlane({});
  await undo.add(() => controlPlane.stop());
  const kubeconfig = join(folder, 'kubeconfig');
  await writeFile(
    kubeconfig,
    await controlPlane.kubeconfigFor({ user: 'person', groups: ['system:masters'] }),
    { mode: 0o600 },
  );
  await symlink(controlPlane.kubectl, join(folder, 'kubectl'));
  const client = await createKubeClient({ kubeconfig, userAgent: 'end-to-end/1' });
  await undo.add(() => client.close());
  const programs = createPrograms();
  const stopping = new AbortController();
  const leases = { renewMilliseconds: 1000, durationSeconds: 40 };
  const kubelets = startKubelets(
    { client, leases, log: createLogger({ level: 'error' }) },
    stopping.signal,
  );
  await undo.add(() => {
    stopping.abort();
    return Promise.all([kubelets.stopped, programs.stop()]);
  });

  async function run(file: string, ...words: readonly string[]): Promise<void> {
    const { code, output } = await programs.run(file, [...words, '--kubeconfig', kubeconfig]);
    if (code !== 0) report(output);
  }

  async function addNode(
    name: string,
    labels: Record<string, string>,
    command: readonly string[],
  ): Promise<void> {
    kubelets.join(
      { metadata: { name, labels } },
      memoryHost({ osImage: 'Linux 1.0.0', kubeletVersion: version }),
    );
    const env = {
      PATH: `${folder}:${process.env['PATH']}`,
      HOME: folder,
      KUBECONFIG: kubeconfig,
      PAUSE_SECONDS: '2',
    };
    const agent = spawn('sh', [agentExampleFile('agent.sh'), name, ...command], { env });
    for (const stream of [agent.stdout, agent.stderr]) {
      stream.on('data', (text) => report(String(text).trim()));
    }
    const closed = once(agent, 'close');
    await undo.add(() => {
      agent.kill();
      return closed;
    });
  }

  return {
    client,
    folder,
    addNode,
    kubectl: (...words: readonly string[]) =>
      run(controlPlane.kubectl, ...words, '--cache-dir', join(folder, 'cache')),
    inplace: (...words: readonly string[]) => run(programOf('cli'), ...words),
  };
}
