import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import {
  type MaintainedVersion,
  type MaintenanceUpdate,
  nextMaintenance,
} from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { typedWithWarning } from '../files/kinds.js';
import type { FileObject } from '../files/read-objects.js';
import { type Block, section, table } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { requireOutputFormat, print } from '../output/print.js';
import { grouped } from '../output/summarize.js';
import { Problem } from '../problem/problem.js';
import { forEachShoot, readShootFiles, severalShoots, shootBlocks } from '../shoots/each-shoot.js';
import { profileReference, readProfiles } from '../shoots/profiles.js';
import { operationLines, scheduledOperations } from '../shoots/scheduled-operations.js';
import { assumedVersions, chooseShoot } from '../shoots/shoot-files.js';
import { nowOf } from '../run-options.js';

/**
 * Which versions Gardener's maintenance will move Shoots to, and when. Exit code 1 if one of
 * several cannot be read.
 */
export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const [given] = call.positionals;
  // The name of a Shoot has no dot and no slash.
  const isPath = call.flags.filename === undefined && (given === '-' || /[./\\]/.test(given ?? ''));
  const paths = isPath ? [given!] : call.flags.filename;
  const name = isPath ? undefined : given;
  if (paths === undefined) return printOne(call, await fromGarden(call, name));
  const objects = await readShootFiles(call, paths, name);
  const shoots = severalShoots(call, objects, name);
  const only = shoots === undefined ? chooseShoot(call, objects, name) : undefined;
  const profiles = await readProfiles(call, objects);
  function fromFile(noting: Call, file: FileObject): Forecast {
    const shoot = typedWithWarning<Shoot>(noting, file, 'Shoot');
    const cloudProfile = profiles.ofShoot(shoot);
    if (cloudProfile === undefined && only !== undefined) {
      throw usage('--cloudprofile FILE is missing');
    }
    const detail = `its profile ${profileReference(shoot).name} was not found`;
    if (cloudProfile === undefined) {
      throw new Problem('PROFILE_UNKNOWN', {
        where: file.where(),
        detail,
        help: 'add it with --cloudprofile',
      });
    }
    return forecastMaintenance(noting, shoot, cloudProfile);
  }
  if (shoots === undefined) return printOne(call, fromFile(call, only!));
  const answers = await forEachShoot(call, shoots, fromFile);
  print(call, {
    data: {
      shoots: answers.map(({ data, answer, error }) => ({
        ...data,
        versions: answer?.versions,
        error,
      })),
    },
    blocks: ({ isWide }) =>
      answers.flatMap((each) =>
        shootBlocks(each, (forecast) => maintenanceBlocks(forecast, isWide)),
      ),
  });
  return answers.some(({ error }) => error !== undefined) ? 1 : 0;
}

interface Forecast {
  readonly shoot: Shoot;
  readonly versions: readonly MaintainedVersion[];
  /**
   * What becomes of the operations in the maintenance annotation, below a title. Empty if there are
   * none.
   */
  readonly operations: readonly string[];
}

function printOne(call: Call, forecast: Forecast): number {
  print(call, {
    data: { shoot: forecast.shoot.metadata?.name, versions: forecast.versions },
    blocks: ({ isWide }) => maintenanceBlocks(forecast, isWide),
  });
  return 0;
}

function forecastMaintenance(call: Call, shoot: Shoot, cloudProfile: CloudProfile): Forecast {
  if (!shoot.spec.maintenance?.timeWindow) {
    writeLine(
      call.stderr,
      'note: the Shoot has no maintenance window, so Gardener picks an hour of the day',
    );
  }
  const now = nowOf(call);
  const versions = nextMaintenance({ shoot, cloudProfile, now });
  const assumed = assumedVersions(
    shoot,
    versions.map(({ version }) => version),
  );
  if (assumed !== undefined) writeLine(call.stderr, `note: ${assumed}`);
  const operations = describeOperations(shoot, versions, now);
  // The data has no field for operations.
  const printsData = ['json', 'yaml'].includes(requireOutputFormat(call));
  if (printsData) for (const line of operations) writeLine(call.stderr, `note: ${line.trim()}`);
  return { shoot, versions, operations };
}

function describeOperations(
  shoot: Shoot,
  versions: readonly MaintainedVersion[],
  now: string,
): readonly string[] {
  if (scheduledOperations(shoot).length === 0) return [];
  const window = firstWindow(shoot, now);
  const updates = versions
    .flatMap(listUpdates)
    .filter((update) => update.window.begin === window?.begin);
  const updateErrors = updates.flatMap(({ blockedBy }) => blockedBy);
  const title = `Operations scheduled for the maintenance${window === undefined ? '' : ` ${when(window, shoot)}`}:`;
  return [title, ...operationLines(shoot, updateErrors, now).map((line) => `  ${line}`)];
}

/**
 * Undefined if the Shoot gets no more maintenance. `nextMaintenance` names a window only with an
 * update, so this passes a profile that lacks the Shoot's version. An update is then due in the
 * first window.
 */
function firstWindow(shoot: Shoot, now: string): MaintenanceUpdate['window'] | undefined {
  const cloudProfile = { spec: { kubernetes: { versions: [{ version: '0.0.0' }] } } };
  const [controlPlane] = nextMaintenance({ shoot, cloudProfile, now });
  return controlPlane?.next?.window;
}

const usage = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace next',
    detail,
    help: 'specify a Shoot in the garden cluster, or use -f FILE --cloudprofile FILE',
  });

async function fromGarden(call: Call, name: string | undefined): Promise<Forecast> {
  if (name === undefined) throw usage('no Shoot specified');
  const { shootFromGarden, profileFromGarden } = await import('../shoots/garden.js');
  const shoot = await shootFromGarden(call, name);
  return forecastMaintenance(
    call,
    shoot,
    (await readProfiles(call)).ofShoot(shoot) ?? (await profileFromGarden(call, shoot)),
  );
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
  const [begin = '', end = ''] = [window.begin, window.end].map((time) =>
    new Date(Date.parse(time) + ahead).toISOString(),
  );
  const inOffset = (time: string): string => time.slice(0, 19) + (ahead === 0 ? 'Z' : offset);
  return begin.slice(11) === end.slice(11)
    ? `within a day of ${inOffset(begin)}`
    : `${inOffset(begin)} to ${inOffset(end)}`;
}

/** Each with the version that it starts from. */
function listUpdates({
  version,
  next,
  later = [],
}: MaintainedVersion): readonly (MaintenanceUpdate & { readonly from: string })[] {
  const all = next === undefined ? [] : [next, ...later];
  return all.map((update, index) => ({
    ...update,
    from: all.slice(0, index).findLast(({ to }) => to !== undefined)?.to ?? version,
  }));
}

/** The updates of each maintenance window, the earliest first. */
function windowBlocks(versions: readonly MaintainedVersion[], shoot: Shoot): readonly Block[] {
  const updates = versions.flatMap((maintained) => {
    const subject = `${maintained.pool === undefined ? 'control plane' : `pool ${maintained.pool}`}: ${maintained.image ?? 'kubernetes'}`;
    return listUpdates(maintained).map(({ from, to = '<none>', window, blockedBy }) => ({
      window,
      line: `  ${subject} ${from} -> ${to}${blockedBy.length > 0 ? ' (will be refused)' : ''}`,
    }));
  });
  const inOrder = updates.toSorted(
    (a, b) => Date.parse(a.window.begin) - Date.parse(b.window.begin),
  );
  return grouped(inOrder, ({ window }) => when(window, shoot)).map((same) => [
    `Maintenance ${when(same[0].window, shoot)}:`,
    ...same.map(({ line }) => line),
  ]);
}

function describeReason({ reason, drains, blockedBy }: MaintenanceUpdate): string {
  if (blockedBy.length > 0) return `${reasons[reason]}; will be refused`;
  return drains ? `${reasons[reason]}; drains the nodes` : reasons[reason];
}

function maintenanceBlocks(
  { versions: all, shoot, operations }: Forecast,
  isWide: boolean,
): readonly Block[] {
  const ifWide = (cell: string): readonly string[] => (isWide ? [cell] : []);
  const versions = all.filter(({ version }) => version !== '');
  const open = all.filter(({ version }) => version === '');
  const rows = versions.flatMap((maintained) => {
    const {
      pool = '(control plane)',
      image = 'kubernetes',
      version,
      next,
      unreachable,
    } = maintained;
    if (next === undefined) {
      return [
        [
          pool,
          image,
          version,
          '',
          ...ifWide(''),
          unreachable ? 'no version can be reached in place' : 'no update is due',
        ],
      ];
    }
    return listUpdates(maintained).map((update) => [
      pool,
      image,
      update.from,
      update.to ?? '',
      ...ifWide(when(update.window, shoot)),
      describeReason(update),
    ]);
  });
  const stuck = versions.flatMap((maintained) =>
    listUpdates(maintained).flatMap(({ from, to }) =>
      to === undefined ? `  ${maintained.image ?? 'kubernetes'} ${from}` : [],
    ),
  );
  const refused = versions
    .flatMap(listUpdates)
    .flatMap(({ blockedBy, window }) =>
      blockedBy.map(
        ({ field, detail, rule }) => `  ${when(window, shoot)}: ${field}: ${detail} (${rule})`,
      ),
    );
  const stranded = versions.flatMap(
    ({ pool, unreachable }) =>
      unreachable?.reasons.map(({ detail, rule }) => `  ${pool}: ${detail} (${rule})`) ?? [],
  );
  return [
    table(['POOL', 'COMPONENT', 'VERSION', 'NEXT', ...ifWide('WHEN'), 'BECAUSE'], rows),
    ...(isWide ? [] : windowBlocks(versions, shoot)),
    ...(operations.length === 0 ? [] : [operations]),
    ...section(
      'Maintenance will fail for these versions. Ask for a successor in the CloudProfile, or move the pool yourself:',
      [...new Set(stuck)],
    ),
    ...section(
      'As they are, these pools cannot reach a newer image in place. The command path shows whether other steps lead there:',
      stranded,
    ),
    ...section(
      'The files do not say which of these versions runs, and the CloudProfile has none that fits. Pass the stored Shoot, or run validate:',
      open.map(
        ({ pool, image = 'kubernetes' }) =>
          `  ${pool === undefined ? 'control plane' : `pool ${pool}`}: ${image || 'its image'}`,
      ),
    ),
    ...section('The server will refuse these updates until the cause is fixed:', [
      ...new Set(refused),
    ]),
  ];
}
