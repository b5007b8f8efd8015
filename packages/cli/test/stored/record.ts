import { mkdir, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { marks, resources } from '@gardener-inplace/api';
import { candidate, interruptAt, startShootCluster } from '../conductor/shoot-cluster.js';
import { crashing, webPod } from './pods.js';

// Records the clusters that the tests beside it finish. Run it in packages/cli of a built checkout
// of the release:
//   tsup test/stored/record.ts --no-config --format esm \
//     --external @gardener-inplace/test-cluster -d .tsbuild/record
//   node .tsbuild/record/record.js DIRECTORY
const directory = process.argv[2];
if (directory === undefined) throw new Error('usage: record.js DIRECTORY');
await mkdir(directory, { recursive: true });

// tsup bundles the plugin's libraries, some of which are CommonJS.
Object.assign(globalThis, { require: createRequire(import.meta.url) });

let shoot = await startShootCluster(['a', 'b', 'c', 'd']);
const save = (name: string): Promise<void> =>
  writeFile(join(directory, `${name}.golden.yaml`), shoot.cluster.save());
async function roll(time: string, until: string, flags = ''): Promise<void> {
  const { code, stderr } = await shoot.run(`roll gpu --yes${flags}`, {
    ...interruptAt(until),
    now: () => new Date(`2026-11-30T${time}:00Z`),
  });
  if (code !== 130) throw new Error(`roll ended before it printed "${until}": ${stderr}`);
}
shoot.onSelected = () => undefined;

await roll('12:00', 'node/a selected', ' --canary 1 --soak 1h --max-unavailable 2');
await save('canary-away');

shoot.finish('a');
await roll('12:10', 'lasts until');
await save('soaking');

await roll('13:10', 'node/c selected');
shoot.put(
  'c',
  { ...candidate, [marks.selected]: 'true', [marks.updateResult]: 'failed' },
  'UpdateFailed',
);
const stored = new AbortController();
shoot.cluster.onWrite(({ resource }) => resource.kind === 'Lease' && stored.abort());
await shoot.run('roll gpu --yes', {
  signal: stored.signal,
  now: () => new Date('2026-11-30T13:15:00Z'),
});
await save('failed');
await shoot.stop();

// The user cancels the drain of a, and the conductor is killed before it has seen that. Ctrl-C
// would uncordon the node.
shoot = await startShootCluster(['a', 'b']);
shoot.cluster.store.put(resources.pods, webPod('web-a', 'a', '11:00'));
const evicting = new Promise<void>((resolve) => {
  shoot.cluster.onRequest(({ subresource }) => subresource === 'eviction' && resolve());
});
shoot.cluster.faults.add({ match: { subresource: 'eviction' }, effect: { type: 'hang' } });
const saved = new AbortController();
const draining = shoot.run('roll gpu --yes', { signal: saved.signal });
await evicting;
await shoot.run(['hold', 'a', '--cancel-drain', '--reason', 'long job']);
await save('canceled-drain');
saved.abort();
await draining;
await shoot.stop();

// One of two pods keeps crashing on the canary, which stops the rollout. Then that pod is deleted.
shoot = await startShootCluster(['a', 'b']);
shoot.cluster.store.put(resources.pods, webPod('web-b', 'b', '11:00'));
await roll('12:00', 'lasts until', ' --canary 1 --soak 1h');
shoot.cluster.store.put(resources.pods, webPod('web-unaffected', 'a', '12:01'));
shoot.cluster.store.put(resources.pods, crashing(webPod('web-failing', 'a', '12:01')));
await roll('12:15', 'stopped:');
shoot.cluster.store.remove(resources.pods, { namespace: 'default', name: 'web-failing' });
await save('failed-pods');
await shoot.stop();

// The policy comes from a file, and has keys that no flag sets. Two of them are deprecated.
const policyFile = join(directory, 'policy.json');
const policy = {
  canary: 1,
  soak: '1h',
  failureBudget: 0,
  updateTimeoutMilliseconds: 1_200_000,
  recoveryTimeout: '45m',
  mayChange: ['nvidia.com/gpu'],
  drainDespiteImpossibleBudgets: ['db/primary'],
};
await writeFile(policyFile, JSON.stringify(policy));
shoot = await startShootCluster(['a', 'b']);
shoot.onSelected = () => undefined;
await roll('12:00', 'node/a selected', ` --policy ${policyFile}`);
await save('policy-file');
await shoot.stop();
await rm(policyFile);
