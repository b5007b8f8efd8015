import { withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { tell } from '../output/harmless.js';
import { indexMembers, type PoolMember } from '../pools/members.js';
import { tellUnknowns } from '../pools/pool-objects.js';
import { nowOf } from '../run-options.js';
import { confirm } from '../steering/confirm.js';
import { dryRunOf, dryRunSuffix } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { writeNode } from '../steering/node-write.js';
import { requireNodeRights } from '../steering/require-rights.js';
import { retryPatch } from '../steering/retry.js';

/** Retries failed updates. Everything is checked before the first node is touched. */
export async function execute(call: Call): Promise<void> {
  const dryRun = dryRunOf(call);
  const names = nodeNames(call);
  await withCluster(call, async (cluster) => {
    const loaded = await readVisiblePools(cluster);
    const members = names.map(indexMembers(loaded));
    const decide = (member: PoolMember) => retryPatch(member, nowOf(call));
    const patches = members.map(decide);
    if (dryRun !== 'client') await requireNodeRights(cluster, patches);
    tellUnknowns(call, loaded);
    if (dryRun === 'none') await confirm(call, `drain and retry ${names.join(', ')}`);
    for (const member of members) {
      if (dryRun !== 'client') await writeNode(cluster, member, decide, dryRun === 'server');
      tell(call.stdout, `node/${member.name} retried${dryRunSuffix(dryRun)}`);
    }
  });
}
