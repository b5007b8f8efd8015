// Holds the `updates` of an answer against Gardener's maintenance, day by day.
import { isDeepStrictEqual } from 'node:util';
import { until } from '@gardener-inplace-tests/cluster/until';
import { type CloudProfile, resources, type Shoot } from '@gardener-inplace/api';
import type { CloudProfileImpact } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import type { Garden } from '../cluster/garden.js';
import { projectNamespace } from '../cluster/project.js';
import { maintain } from '../predictions/maintenance.js';
import { askPlugin, impactOf } from './objects.js';

const dayMilliseconds = 24 * 3_600_000;
const controlPlane = 'control plane';

/** The versions of a pool, or of a control plane that no pool follows. */
interface Versions {
  readonly name: string;
  readonly kubernetes: string;
  readonly image?: string | undefined;
}

function versionsOf({ spec }: Shoot): readonly Versions[] {
  const workers = spec.provider.workers ?? [];
  const pools = workers.map(({ name, kubernetes, machine }) => ({
    name,
    kubernetes: kubernetes?.version ?? spec.kubernetes.version,
    image: machine.image?.version,
  }));
  const isFollowed = workers.some(({ kubernetes }) => kubernetes?.version === undefined);
  if (isFollowed) return pools;
  return [{ name: controlPlane, kubernetes: spec.kubernetes.version }, ...pools];
}

const describeVersions = (shoot: Shoot): string =>
  versionsOf(shoot)
    .map(({ name, kubernetes, image }) =>
      name === controlPlane ? `${name} ${kubernetes}` : `${kubernetes} ${image}`,
    )
    .join(', ');

function listChanges(before: Shoot, after: Shoot): readonly string[] {
  const earlier = versionsOf(before);
  return versionsOf(after).flatMap((versions, index) =>
    (['kubernetes', 'image'] as const).flatMap((kind) => {
      const from = earlier[index]?.[kind];
      const to = versions[kind];
      return from === to ? [] : [`${versions.name}: ${kind} ${from} to ${to}`];
    }),
  );
}

/** The updates of a Shoot that succeed by the answer, each with its day. The first day is 1. */
function listForeseen({ pools, controlPlanes }: CloudProfileImpact, name: string) {
  const outlooks = [...controlPlanes.map((each) => ({ ...each, pool: controlPlane })), ...pools];
  return outlooks
    .filter(({ shoot }) => shoot === name)
    .flatMap(({ pool, updates }) =>
      updates
        .filter(({ fails }) => !fails)
        .map(({ changes, from, to, window }) => ({
          day: Math.ceil((Date.parse(window.begin) - Date.now()) / dayMilliseconds),
          change: `${pool}: ${changes} ${from} to ${to}`,
        })),
    );
}

const readShoot = ({ client }: Garden, name: string): Promise<Shoot> =>
  client.get<Shoot>(resources.shoots, { namespace: projectNamespace, name });

/** Gardener writes the final state of a maintenance after the new versions. */
async function finalStateOf(garden: Garden, name: string): Promise<string | undefined> {
  let state: string | undefined;
  await until(`the end of the maintenance of ${name}`, async () => {
    const { status } = await readShoot(garden, name);
    state = (status?.['lastMaintenance'] as { readonly state: string } | undefined)?.state;
    return state !== undefined && state !== 'Processing';
  });
  return state;
}

/**
 * Starts one maintenance for each daily window, and one more that must change nothing. Each must
 * make exactly the updates of its day, and report that it has succeeded.
 *
 * @param maintenances the versions after each maintenance
 */
export async function compareUpdates(
  garden: Garden,
  impact: CloudProfileImpact,
  name: string,
  maintenances: readonly string[],
): Promise<Omit<Check, 'title'>> {
  const foreseen = listForeseen(impact, name);
  const problems = foreseen
    .filter(({ day }) => day < 1 || day > maintenances.length)
    .map(({ day, change }) => `day ${day}: cloudProfileImpact foresees ${change}`);

  let before = await readShoot(garden, name);
  for (const [index, wanted] of [...maintenances, ...maintenances.slice(-1)].entries()) {
    const day = index + 1;
    const after = await maintain(garden, name);
    const state = await finalStateOf(garden, name);
    const versions = describeVersions(after);
    const made = listChanges(before, after).toSorted();
    const due = foreseen.filter((each) => each.day === day).map(({ change }) => change);
    problems.push(
      ...unless(versions === wanted, `day ${day}: Gardener ends at ${versions}`),
      ...unless(state === 'Succeeded', `day ${day}: the state of the maintenance is ${state}`),
      ...unless(
        isDeepStrictEqual(made, due.toSorted()),
        `day ${day}: Gardener updates [${made.join(', ')}], but we foresee [${due.join(', ')}]`,
      ),
    );
    before = after;
  }
  return { figures: maintenances.join('; then '), problems };
}

/** Asks the library and the plugin about a release that Gardener accepts. They must agree. */
export async function assessRelease(
  garden: Garden,
  release: CloudProfile,
  exitCode: number,
): Promise<{ readonly impact: CloudProfileImpact; readonly problems: readonly string[] }> {
  const impact = await impactOf(garden, release);
  const { code, answer } = await askPlugin(garden, release);
  const problems = [
    ...unless(impact.allowed, `cloudProfileImpact has the errors ${JSON.stringify(impact.errors)}`),
    ...unless(impact.unanswered.length === 0, `no answer for ${JSON.stringify(impact.unanswered)}`),
    ...unless(answer.allowed, `impact -f has the errors ${JSON.stringify(answer.errors)}`),
    ...unless(code === exitCode, `impact -f ends with ${code}, not with ${exitCode}`),
    ...unless(
      isDeepStrictEqual(
        [answer.pools, answer.controlPlanes],
        JSON.parse(JSON.stringify([impact.pools, impact.controlPlanes])),
      ),
      'impact -f has other pools than cloudProfileImpact',
    ),
  ];
  return { impact, problems };
}
