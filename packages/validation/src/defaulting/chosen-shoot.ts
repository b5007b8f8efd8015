// Applies a choice of version to a Shoot that has been read already. Each function returns what
// `readShoot` would read after the change, but much faster. The Shoot must have no defects.
import { withValueAt } from './edits.js';
import { memberAt, membersOf } from '../model/input.js';
import { indexByName, type Pool, type ShootView } from '../model/shoot.js';

/** The Shoot with another image for one pool. */
export function withImage(stored: ShootView, pool: Pool, name: string, version: string): ShootView {
  const image = { ...membersOf(memberAt(pool.worker, 'machine', 'image')), name, version };
  const worker = membersOf(withValueAt(pool.worker, ['machine', 'image'], image));
  return withPool(stored, {
    ...pool,
    worker,
    image: { name, version, providerConfig: pool.image?.providerConfig },
  });
}

/** The Shoot with a Kubernetes version of its own for one pool. */
export function withPoolVersion(stored: ShootView, pool: Pool, version: string): ShootView {
  const worker = membersOf(withValueAt(pool.worker, ['kubernetes', 'version'], version));
  return withPool(stored, { ...pool, worker, pinnedVersion: version, version });
}

/** The Shoot with another Kubernetes version for its control plane and the pools that follow it. */
export function withControlPlaneVersion(stored: ShootView, version: string): ShootView {
  const pools = stored.pools.map((pool) =>
    pool.pinnedVersion === undefined ? { ...pool, version } : pool,
  );
  return withPools(
    stored,
    withValueAt(stored.object, ['spec', 'kubernetes', 'version'], version),
    version,
    pools,
  );
}

const withPools = (
  stored: ShootView,
  object: unknown,
  version: string,
  pools: readonly Pool[],
): ShootView => ({
  ...stored,
  object: membersOf(object),
  spec: memberAt(object, 'spec'),
  version,
  pools,
  poolsByName: indexByName(pools),
});

function withPool(stored: ShootView, pool: Pool): ShootView {
  const pools = stored.pools.map((each) => (each.index === pool.index ? pool : each));
  const workers = pools.map(({ worker }) => worker);
  return withPools(
    stored,
    withValueAt(stored.object, ['spec', 'provider', 'workers'], workers),
    stored.version,
    pools,
  );
}
