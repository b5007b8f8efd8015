// `kubectl inplace path` finds the shortest series of in-place updates from one pair of Kubernetes
// and image versions to another. It exits with 1 if no series is allowed.
import {
  type CloudProfile,
  effectiveKubernetesVersion,
  isInPlace,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { planUpdatePath, type PoolVersions, type UpdatePath } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { requireFlag } from '../command-line/require-flag.js';
import { requireStructureAndWarn } from '../files/kinds.js';
import { type Block, table } from '../output/block.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import { nowOf } from '../run-options.js';
import { readProfiles } from '../shoots/profiles.js';
import { readShootsAndProfiles } from '../shoots/read-shoots.js';
import { chooseShoot } from '../shoots/shoot-files.js';

type Versions = Partial<PoolVersions>;
type Step = UpdatePath['steps'][number];

/** Where the path begins. */
interface Start {
  readonly current: Versions;
  readonly cloudProfile: CloudProfile;
  /** Absent if the versions come only from `--from`. */
  readonly shoot?: Shoot;
}

/** Stands in for an unknown image. No profile offers it, so only the rules for Kubernetes apply. */
const noImage = { name: '', version: '' };

/** A Kubernetes version at the end or before a comma. kubectl prints it with a `v`: `v1.34.7`. */
const kubernetesPattern = String.raw`v?(?<kubernetes>[^,:\s]+)(?:\s*,\s*(?=.)|$)`;
/** IMAGE:VERSION. */
const imagePattern = String.raw`(?<name>[^,:\s]+)\s*:\s*(?<version>[^,:\s]+)`;
const versionsPattern = new RegExp(`^(?:${kubernetesPattern})?(?:${imagePattern})?$`, 'i');

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const { filename, pool } = call.flags;
  const startsAtShoot = filename !== undefined && call.flags.from === undefined;
  const from = startsAtShoot ? {} : parseVersions(call, 'from');
  const target = parseVersions(call, 'to');
  const start =
    filename === undefined
      ? await startFromFlags(call, from)
      : await startFromShoot(call, filename, from);

  const { cloudProfile, shoot } = start;
  const current = requireCurrentVersions(call, start, target);
  // The planner reads the versions of a Shoot itself, so it gets only those that override them.
  const origin =
    shoot === undefined
      ? { current }
      : { shoot, current: from, ...(pool !== undefined && { pool }) };
  const path = planUpdatePath({ ...origin, target, cloudProfile, now: nowOf(call) });

  for (const warning of path.warnings ?? []) writeLine(call.stderr, `note: ${warning}`);
  print(call, { data: path, blocks: () => pathBlocks(path, target) });
  return path.possible ? 0 : 1;
}

/** Parses a flag of the form KUBERNETES, IMAGE:VERSION or KUBERNETES,IMAGE:VERSION. */
function parseVersions(call: Call, flag: 'from' | 'to'): Versions {
  const text = requireFlag(call, flag);
  const { kubernetes, name, version } = versionsPattern.exec(text.trim())?.groups ?? {};
  if (name !== undefined && version !== undefined) {
    return { ...(kubernetes !== undefined && { kubernetes }), image: { name, version } };
  }
  // The pattern takes any single word for a Kubernetes version, even `gardenlinux`.
  if (kubernetes !== undefined && /^\d/.test(kubernetes)) return { kubernetes };

  throw usageProblem(
    `--${flag}`,
    `${JSON.stringify(text)} is not a version or a pair of versions`,
    'write KUBERNETES, IMAGE:VERSION or both, for example 1.31.1,gardenlinux:1592.1.0',
  );
}

async function startFromFlags(call: Call, from: Versions): Promise<Start> {
  if (call.flags.pool !== undefined) {
    throw usageProblem('--pool', '--pool needs a Shoot', 'pass the Shoot with -f');
  }
  requireFlag(call, 'cloudprofile');

  const profiles = await readProfiles(call);
  return { current: from, cloudProfile: profiles.choose(call.positionals[0]) };
}

/** Reads the versions from the Shoot. Those of `--from` override them. */
async function startFromShoot(
  call: Call,
  paths: readonly string[],
  from: Versions,
): Promise<Start> {
  const objects = await readShootsAndProfiles(call, paths);
  const file = chooseShoot(call, objects, call.positionals[0]);
  const shoot = requireStructureAndWarn<Shoot>(call, file, 'Shoot');

  const profiles = await readProfiles(call, objects);
  const cloudProfile = profiles.requireFor(shoot, file.where());
  const current = { ...requireSharedVersions(shoot, call.flags.pool), ...from };
  return { current, cloudProfile, shoot };
}

/** Returns the versions of the named pool, or without a name those that all in-place pools run. */
function requireSharedVersions(shoot: Shoot, name: string | undefined): Versions {
  const workers = shoot.spec?.provider?.workers ?? [];
  const pools = workers.filter((pool) =>
    name === undefined ? isInPlace(pool.updateStrategy) : pool.name === name,
  );
  const [firstPool] = pools;
  const distinctVersions = new Set(pools.map((pool) => versionsKey(shoot, pool)));
  if (firstPool !== undefined && distinctVersions.size === 1) return versionsOf(shoot, firstPool);

  const names = workers.map((pool) => pool.name);
  const help =
    names.length === 0 ? 'use --from instead of -f' : `choose one with --pool: ${names.join(', ')}`;
  if (name !== undefined) {
    throw new Problem('POOL_UNKNOWN', {
      where: `pool ${name}`,
      detail: 'the Shoot has no such pool',
      help: helpWithSuggestion(name, names, help),
    });
  }
  throw usageProblem(
    '--pool',
    pools.length === 0
      ? 'the Shoot has no in-place pool'
      : "the Shoot's in-place pools run different versions",
    help,
  );
}

/** Returns the versions that the Shoot states for a pool. An image needs a name and a version. */
function versionsOf(shoot: Shoot, pool: ShootWorker): Versions {
  const kubernetes = effectiveKubernetesVersion(shoot, pool);
  const { image = noImage } = pool.machine ?? {};
  const { name, version } = image;
  return {
    ...(kubernetes && { kubernetes }),
    ...(name && version && { image: { name, version } }),
  };
}

function versionsKey(shoot: Shoot, pool: ShootWorker): string {
  const image = pool.machine?.image;
  return [effectiveKubernetesVersion(shoot, pool), image?.name, image?.version].join();
}

/** Checks that enough is known of the start. The image is needed only if the target has one. */
function requireCurrentVersions(call: Call, start: Start, target: Versions): PoolVersions {
  const { kubernetes, image } = start.current;
  const help = 'write --from KUBERNETES,IMAGE:VERSION, or pass the stored Shoot with -f';
  if (kubernetes === undefined) {
    throw usageProblem('--from', 'the current Kubernetes version is unknown', help);
  }
  if (image !== undefined) return { kubernetes, image };

  if (target.image !== undefined) {
    throw usageProblem('--from', 'the current image version is unknown', help);
  }
  if (start.shoot === undefined) {
    writeLine(
      call.stderr,
      "note: no image is given, so it was not checked which kubelets the pool's image runs",
    );
  }
  return { kubernetes, image: noImage };
}

function pathBlocks({ possible, steps, reasons }: UpdatePath, target: Versions): readonly Block[] {
  if (steps.length === 0) return [['Already at the target versions.']];

  const titles = ['STEP', 'KUBERNETES', 'IMAGE', 'CHANGES', 'ALLOWED'];
  const blocks: Block[] = [table(titles, steps.map(stepRow))];

  const remarks = describeFurtherChanges(steps, target);
  if (remarks.length > 0) blocks.push(remarks);
  if (!possible) {
    blocks.push([
      'There is no allowed upgrade path. This one breaks the fewest rules:',
      ...reasons.map(formatBrokenRule),
    ]);
  }
  return blocks;
}

function stepRow(step: Step, index: number): readonly (string | number)[] {
  const { kubernetes, image, changes, rulesBroken, expired = [] } = step;
  const markIfExpired = (component: keyof PoolVersions, text: string): string =>
    expired.includes(component) ? `${text} (expired)` : text;

  return [
    index + 1,
    markIfExpired('kubernetes', kubernetes),
    image.name === noImage.name ? '' : markIfExpired('image', `${image.name}:${image.version}`),
    changes.join(','),
    String(rulesBroken.length === 0),
  ];
}

/** Lists what the path changes beyond the versions that the user has asked for. */
function describeFurtherChanges(steps: readonly Step[], target: Versions): readonly string[] {
  const remarks: string[] = [];

  const changes = steps.flatMap((step) => step.changes);
  const unrequested = changes.find((component) => target[component] === undefined);
  if (unrequested !== undefined) {
    const component = unrequested === 'image' ? 'the image' : 'Kubernetes';
    remarks.push(`The target cannot be reached without changing ${component} too.`);
  }

  for (const [index, { controlPlane }] of steps.entries()) {
    if (controlPlane === undefined) continue;
    remarks.push(
      `Step ${index + 1} needs the control plane at ${controlPlane}: also set spec.kubernetes.version.`,
    );
  }
  return remarks;
}

function formatBrokenRule({ step, rule, field, detail }: UpdatePath['reasons'][number]): string {
  const message = field ? `${field}: ${detail}` : detail;
  return `  step ${step + 1}: ${message} (${rule})`;
}

const usageProblem = (flag: string, detail: string, help: string): Problem =>
  new Problem('USAGE', { where: `kubectl inplace path ${flag}`, detail, help });
