import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { marks } from '@gardener-inplace/api';
import { automatic } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import { type Change } from './changes.js';
import { commandCheck, inplace, statusOf } from './command-line.js';
import { restCheck } from './rest.js';
import { changeCheck } from './rollout.js';
import type { Stage } from './stage.js';

const limitSeconds = 240;

/**
 * The system of one machine can't be updated at first. That is reported to a user, who repairs the
 * machine and retries it.
 */
export async function* failAndRetry(stage: Stage, change: Change): AsyncIterable<Check> {
  const { landscape } = stage;
  const { clusters, directory } = landscape;
  const nodes = (await look(clusters)).nodes(automatic).map(({ metadata }) => metadata?.name ?? '');
  const refusals = nodes.map((node) => join(directory, 'machines', node, 'run/refuse-update'));
  await Promise.all(refusals.map((file) => writeFile(file, '')));
  yield await changeCheck(stage, change);
  let failed = '';
  yield await eventually(
    'an update fails',
    async () => {
      const failedNode = (await look(clusters))
        .nodes(automatic)
        .find(({ metadata }) => metadata?.labels?.[marks.updateResult] === 'failed');
      failed = failedNode?.metadata?.name ?? '';
      return {
        figures: failedNode?.metadata?.annotations?.[marks.updateFailedReason] ?? '',
        problems: unless(failed !== '', 'none failed'),
      };
    },
    limitSeconds,
  );
  if (failed === '') return;
  yield await eventually(
    'kubectl inplace status and explain tell that the node failed, and why',
    async () => {
      const said = (await statusOf(landscape, automatic)).find(({ node }) => node === failed);
      const { output } = await inplace(landscape, 'explain', failed);
      return {
        figures: said?.detail ?? '',
        problems: [
          ...unless(said?.phase === 'Failed', `status says ${said?.phase}: ${said?.detail}`),
          ...unless(output.includes('the disk is full'), `explain gives no reason: ${output}`),
        ],
      };
    },
  );
  await Promise.all(refusals.map((file) => rm(file)));
  const isFailed = async (): Promise<readonly string[]> =>
    (await look(clusters))
      .nodes(automatic)
      .flatMap(({ metadata }) =>
        metadata?.labels?.[marks.updateResult] === 'failed' ? [metadata.name ?? ''] : [],
      );
  for (const node of await isFailed()) yield await commandCheck(landscape, 'retry', node, '--yes');
  yield await restCheck(
    `after the retry the pool is brought to ${change.title}, every node clean`,
    clusters,
    [automatic],
    limitSeconds,
  );
}
