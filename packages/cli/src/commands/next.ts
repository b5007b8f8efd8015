import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { type MaintainedVersion, type MaintenanceUpdate, nextMaintenance } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { typedWithWarning } from '../files/kinds.js';
import { readFiles } from '../files/read-objects.js';
import { type Block, section, table } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { formatOf, print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { readProfiles } from '../shoots/profiles.js';
import { assumedVersions, chooseShoot } from '../shoots/shoot-files.js';
import { nowOf } from '../run-options.js';

interface Objects {
  readonly shoot: Shoot;
  readonly cloudProfile: CloudProfile;
}

/** Which versions Gardener's maintenance will move a Shoot to, and when. */
export async function execute(call: Call): Promise<void> {
  formatOf(call);
  const { shoot, cloudProfile } = await readObjects(call);
  if (!shoot.spec.maintenance?.timeWindow)
    writeLine(call.stderr, 'note: the Shoot has no maintenance window, so Gardener picks an hour of the day');
  const versions = nextMaintenance({ shoot, cloudProfile, now: nowOf(call) });
  const assumed = assumedVersions(
    shoot,
    versions.map(({ version }) => version),
  );
  if (assumed !== undefined) writeLine(call.stderr, `note: ${assumed}`);
  print(call, { data: { shoot: shoot.metadata?.name, versions }, blocks: () => blocksOf(versions, shoot) });
}

const usage = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace next',
    detail,
    help: 'specify a Shoot in the garden cluster, or use -f FILE --cloudprofile FILE',
  });

async function readObjects(call: Call): Promise<Objects> {
  const [name] = call.positionals;
  if (call.flags.filename !== undefined) return fromFiles(call, call.flags.filename, name);
  if (name === undefined) throw usage('no Shoot specified');
  // The name of a Shoot has no dot and no slash.
  if (name === '-' || /[./\\]/.test(name)) return fromFiles(call, [name], undefined);
  const { shootFromGarden, profileFromGarden } = await import('../shoots/garden.js');
  const shoot = await shootFromGarden(call, name);
  return { shoot, cloudProfile: (await readProfiles(call)).ofShoot(shoot) ?? (await profileFromGarden(call, shoot)) };
}

async function fromFiles(call: Call, paths: readonly string[], name: string | undefined): Promise<Objects> {
  const objects = await readFiles(call, paths);
  const shoot = typedWithWarning<Shoot>(call, chooseShoot(call, objects, name), 'Shoot');
  const cloudProfile = (await readProfiles(call, objects)).ofShoot(shoot);
  if (cloudProfile === undefined) throw usage('--cloudprofile FILE is missing');
  return { shoot, cloudProfile };
}

const reasons: Readonly<Record<MaintenanceUpdate['reason'], string>> = {
  autoUpdate: 'automatic update',
  expired: 'forced: expired by then',
  notOffered: 'forced: no longer offered',
};

/** In the offset of the Shoot's window, which is written like `220000+0100`. */
function when(window: MaintenanceUpdate['window'], { spec }: Shoot): string {
  if (window.begin === window.end) return 'now';
  const offset =
    /^\d{6}([+-](?:[01]\d|2[0-3]))([0-5]\d)$/
      .exec(spec.maintenance?.timeWindow?.begin ?? '')
      ?.slice(1)
      .join(':') ?? '+00:00';
  const ahead = -Date.parse(`1970-01-01T00:00:00${offset}`);
  const [begin = '', end = ''] = [window.begin, window.end].map((time) => new Date(Date.parse(time) + ahead).toISOString());
  const [from, zone] = [`${begin.slice(0, 10)} ${begin.slice(11, 16)}`, ahead === 0 ? 'UTC' : `UTC${offset}`];
  return begin.slice(11) === end.slice(11) ? `within a day of ${from} ${zone}` : `${from} to ${end.slice(11, 16)} ${zone}`;
}

function blocksOf(versions: readonly MaintainedVersion[], shoot: Shoot): readonly Block[] {
  const rows = versions.map(({ pool = '(control plane)', image = 'kubernetes', version, next }) => [
    pool,
    image,
    version,
    ...(next === undefined ? ['', '', 'no update is due'] : [next.to ?? '', when(next.window, shoot), reasons[next.reason]]),
  ]);
  const stuck = versions
    .filter(({ next }) => next !== undefined && next.to === undefined)
    .map(({ image = 'kubernetes', version }) => `  ${image} ${version}`);
  const refused = versions.flatMap(({ next }) =>
    (next?.blockedBy ?? []).map(({ field, detail, rule }) => `  ${when(next!.window, shoot)}: ${field}: ${detail} (${rule})`),
  );
  return [
    table(['POOL', 'COMPONENT', 'VERSION', 'NEXT', 'WHEN', 'BECAUSE'], rows),
    ...section('Maintenance will fail for these versions. Ask for a successor in the CloudProfile, or move the pool yourself:', [
      ...new Set(stuck),
    ]),
    ...section('The server will refuse these updates until the cause is fixed:', [...new Set(refused)]),
  ];
}
