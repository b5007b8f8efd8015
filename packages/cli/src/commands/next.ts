// `kubectl inplace next` shows which versions Gardener's maintenance will move Shoots to, and when.
// It reads one Shoot from the garden, or any number of Shoots from files.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { type MaintainedVersion, nextMaintenance } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireStructureAndWarn } from '../files/kinds.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import {
  findSeveralShoots,
  forEachShoot,
  type ShootAnswer,
  shootBlocks,
} from '../shoots/each-shoot.js';
import {
  formatWindow,
  listUpdates,
  maintenanceBlocks,
  type MaintenanceForecast,
  type MaintenanceWindow,
} from '../shoots/maintenance-blocks.js';
import { readProfiles } from '../shoots/profiles.js';
import { readShootFiles } from '../shoots/read-shoots.js';
import { operationLines, scheduledOperations } from '../shoots/scheduled-operations.js';
import { chooseShoot, describeAssumedVersions } from '../shoots/shoot-files.js';

/** A profile that offers no real version, so that every Shoot is due for a forced update. */
const profileThatForcesUpdate: CloudProfile = {
  spec: { kubernetes: { versions: [{ version: '0.0.0' }] } },
};

interface Source {
  /** Undefined if the Shoot is to be read from the garden. */
  readonly paths: readonly string[] | undefined;
  readonly shootName: string | undefined;
}

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const { paths, shootName } = parseSource(call);
  if (paths === undefined) return printOne(call, await forecastFromGarden(call, shootName));

  const objects = await readShootFiles(call, paths, shootName);
  const files = findSeveralShoots(call, objects, shootName);
  if (files === undefined) return printOne(call, await forecastOne(call, objects, shootName));
  return printSeveral(call, await forecastSeveral(call, objects, files));
}

/** The argument is the name of a Shoot. Without `-f` it may also be a path. */
function parseSource({ flags, positionals: [argument] }: Call): Source {
  const mayBePath = flags.filename === undefined && argument !== undefined;
  if (mayBePath && looksLikePath(argument)) return { paths: [argument], shootName: undefined };
  return { paths: flags.filename, shootName: argument };
}

/** The name of a Shoot has no dot and no slash, and `-` is stdin. */
const looksLikePath = (argument: string): boolean => argument === '-' || /[./\\]/.test(argument);

async function forecastFromGarden(
  call: Call,
  name: string | undefined,
): Promise<MaintenanceForecast> {
  if (name === undefined) throw usageProblem('no Shoot specified');

  // This import is dynamic, so that a run on files does not load the Kubernetes client.
  const { readShootFromGarden, readProfileFromGarden } = await import('../shoots/garden.js');
  const shoot = await readShootFromGarden(call, name);
  const cloudProfile =
    call.flags.cloudprofile === undefined
      ? await readProfileFromGarden(call, shoot)
      : (await readProfiles(call)).requireFor(shoot, `shoot ${name}`);
  return forecastMaintenance(call, shoot, cloudProfile);
}

async function forecastOne(
  call: Call,
  objects: readonly FileObject[],
  name: string | undefined,
): Promise<MaintenanceForecast> {
  const file = chooseShoot(call, objects, name);
  const profiles = await readProfiles(call, objects);
  const shoot = requireStructureAndWarn<Shoot>(call, file, 'Shoot');
  return forecastMaintenance(call, shoot, profiles.requireFor(shoot, file.where()));
}

/** Forecasts each Shoot. A missing profile is an error only of the Shoots that refer to it. */
async function forecastSeveral(
  call: Call,
  objects: readonly FileObject[],
  files: readonly FileObject[],
): Promise<readonly ShootAnswer<MaintenanceForecast>[]> {
  const profiles = await readProfiles(call, objects);
  return forEachShoot(call, files, (shootCall, file) => {
    const shoot = requireStructureAndWarn<Shoot>(shootCall, file, 'Shoot');
    return forecastMaintenance(shootCall, shoot, profiles.requireFor(shoot, file.where()));
  });
}

/** Forecasts the maintenance of one Shoot, and prints what that had to assume. */
function forecastMaintenance(
  call: Call,
  shoot: Shoot,
  cloudProfile: CloudProfile,
): MaintenanceForecast {
  const note = (text: string): void => writeLine(call.stderr, `note: ${text}`);
  if (!shoot.spec.maintenance?.timeWindow) {
    note('the Shoot has no maintenance window, so Gardener picks an hour of the day');
  }

  const now = nowOf(call);
  const versions = nextMaintenance({ shoot, cloudProfile, now });
  const runningVersions = versions.map(({ version }) => version);
  const assumed = describeAssumedVersions(shoot, runningVersions);
  if (assumed !== undefined) note(assumed);

  const operations = describeOperations(shoot, versions, now);
  // JSON and YAML have no field for the operations, so they go to stderr.
  const format = requireOutputFormat(call);
  if (format === 'json' || format === 'yaml') {
    for (const line of operations) note(line.trim());
  }
  return { shoot, versions, operations };
}

/** Says what the next maintenance does with the operations in the Shoot's annotation. */
function describeOperations(
  shoot: Shoot,
  versions: readonly MaintainedVersion[],
  now: string,
): readonly string[] {
  if (scheduledOperations(shoot).length === 0) return [];

  const window = findNextWindow(shoot, now);
  const updateErrors = versions
    .flatMap(listUpdates)
    .filter((update) => update.window.begin === window?.begin)
    .flatMap(({ blockedBy }) => blockedBy);
  const title =
    window === undefined
      ? 'Operations scheduled for the maintenance:'
      : `Operations scheduled for the maintenance ${formatWindow(window, shoot)}:`;
  return [title, ...operationLines(shoot, updateErrors, now).map((line) => `  ${line}`)];
}

/**
 * Returns the next maintenance window of a Shoot, or undefined if it gets no more maintenance.
 *
 * The library `validation` names a window only as part of an update, but operations also run when
 * no update is due. So this asks when an update of the control plane would be forced, which is
 * always in the next window.
 */
function findNextWindow(shoot: Shoot, now: string): MaintenanceWindow | undefined {
  const [controlPlane] = nextMaintenance({ shoot, cloudProfile: profileThatForcesUpdate, now });
  return controlPlane?.next?.window;
}

/** Prints the forecast for one Shoot, and returns the exit code. */
function printOne(call: Call, forecast: MaintenanceForecast): number {
  print(call, {
    data: { shoot: forecast.shoot.metadata?.name, versions: forecast.versions },
    blocks: ({ isWide }) => maintenanceBlocks(forecast, isWide),
  });
  return 0;
}

/** Prints the forecasts for several Shoots. The exit code is 1 if one could not be checked. */
function printSeveral(call: Call, forecasts: readonly ShootAnswer<MaintenanceForecast>[]): number {
  const shoots = forecasts.map(({ data, answer, error }) => ({
    ...data,
    versions: answer?.versions,
    error,
  }));
  print(call, {
    data: { shoots },
    blocks: ({ isWide }) =>
      forecasts.flatMap((each) =>
        shootBlocks(each, (forecast) => maintenanceBlocks(forecast, isWide)),
      ),
  });
  return forecasts.some(({ error }) => error !== undefined) ? 1 : 0;
}

const usageProblem = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace next',
    detail,
    help: 'specify a Shoot in the garden cluster, or use -f FILE --cloudprofile FILE',
  });
