import {
  type CloudProfile,
  effectiveKubernetesVersion,
  isInPlace,
  type Shoot,
} from '@gardener-inplace/api';
import { planUpdatePath, type PoolVersions, type UpdatePath } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { required } from '../command-line/required.js';
import { typedWithWarning } from '../files/kinds.js';
import { readFiles } from '../files/read-objects.js';
import { type Block, table } from '../output/block.js';
import { requireOutputFormat, print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import { nowOf } from '../run-options.js';
import { readProfiles } from '../shoots/profiles.js';
import { chooseShoot } from '../shoots/shoot-files.js';

interface Start {
  readonly current: Partial<PoolVersions>;
  readonly cloudProfile: CloudProfile;
  readonly shoot?: Shoot;
}

/** No profile offers it, so only the rules for Kubernetes apply. */
const noImage = { name: '', version: '' };

const usage = (flag: string, detail: string, help: string): Problem =>
  new Problem('USAGE', { where: `kubectl inplace path ${flag}`, detail, help });

/**
 * The shortest way from one pair of versions to another; exit code 1 where no allowed one exists.
 */
export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const from =
    call.flags.filename !== undefined && call.flags.from === undefined
      ? {}
      : parseVersionsFlag(call, 'from');
  const to = parseVersionsFlag(call, 'to');
  const {
    current: start,
    cloudProfile,
    shoot,
  } = await (call.flags.filename === undefined ? fromFlags(call, from) : fromShoot(call, from));
  const { kubernetes, image = noImage } = start;
  if (kubernetes === undefined || (image === noImage && to.image !== undefined)) {
    const detail = `the current ${kubernetes === undefined ? 'Kubernetes' : 'image'} version is unknown`;
    throw usage(
      '--from',
      detail,
      'write --from KUBERNETES,IMAGE:VERSION, or pass the stored Shoot with -f',
    );
  }
  if (image === noImage && shoot === undefined) {
    writeLine(
      call.stderr,
      "note: no image is given, so it was not checked which kubelets the pool's image runs",
    );
  }
  const { pool } = call.flags;
  const subject =
    shoot === undefined
      ? { current: { kubernetes, image } }
      : { shoot, current: from, ...(pool !== undefined && { pool }) };
  const path = planUpdatePath({ ...subject, target: to, cloudProfile, now: nowOf(call) });
  for (const warning of path.warnings ?? []) writeLine(call.stderr, `note: ${warning}`);
  print(call, { data: path, blocks: () => pathBlocks(path, to) });
  return path.possible ? 0 : 1;
}

function parseVersionsFlag(call: Call, flag: 'from' | 'to'): Partial<PoolVersions> {
  const text = required(call, flag);
  // kubectl prints versions as v1.34.7.
  const [, kubernetes, name, version] =
    /^(?:v?([^,:\s]+)(?:\s*,\s*(?=.)|$))?(?:([^,:\s]+)\s*:\s*([^,:\s]+))?$/i.exec(text.trim()) ??
    [];
  if (name !== undefined && version !== undefined) {
    return { ...(kubernetes !== undefined && { kubernetes }), image: { name, version } };
  }
  if (kubernetes !== undefined && /^\d/.test(kubernetes)) return { kubernetes };
  const help = 'write KUBERNETES, IMAGE:VERSION or both, for example 1.31.1,gardenlinux:1592.1.0';
  throw usage(`--${flag}`, `${JSON.stringify(text)} is not a version or a pair of versions`, help);
}

async function fromFlags(call: Call, current: Start['current']): Promise<Start> {
  if (call.flags.pool !== undefined) {
    throw usage('--pool', '--pool needs a Shoot', 'pass the Shoot with -f');
  }
  required(call, 'cloudprofile');
  return { current, cloudProfile: (await readProfiles(call)).choose(call.positionals[0]) };
}

/** `--from` overrides what the Shoot says. */
async function fromShoot(call: Call, from: Start['current']): Promise<Start> {
  const objects = await readFiles(call, required(call, 'filename'));
  const shoot = typedWithWarning<Shoot>(
    call,
    chooseShoot(call, objects, call.positionals[0]),
    'Shoot',
  );
  const cloudProfile = (await readProfiles(call, objects)).ofShoot(shoot);
  if (cloudProfile === undefined) {
    throw usage(
      '--cloudprofile',
      '--cloudprofile FILE is missing',
      "pass the Shoot's CloudProfile",
    );
  }
  return { current: { ...poolVersions(shoot, call.flags.pool), ...from }, cloudProfile, shoot };
}

/** The versions of the named pool, or those that all in-place pools share. */
function poolVersions(shoot: Shoot, name: string | undefined): Start['current'] {
  const workers = shoot.spec?.provider?.workers ?? [];
  const pools = workers.filter((pool) =>
    name === undefined ? isInPlace(pool.updateStrategy) : pool.name === name,
  );
  const versions = pools.map((pool): Start['current'] => {
    const kubernetes = effectiveKubernetesVersion(shoot, pool);
    const { image = noImage } = pool.machine ?? {};
    return {
      ...(kubernetes && { kubernetes }),
      ...(image.name && image.version && { image: { name: image.name, version: image.version } }),
    };
  });
  const distinct = new Set(
    pools.map((pool) =>
      [
        effectiveKubernetesVersion(shoot, pool),
        pool.machine?.image?.name,
        pool.machine?.image?.version,
      ].join(),
    ),
  );
  if (versions[0] !== undefined && distinct.size === 1) return versions[0];
  const names = workers.map((pool) => pool.name);
  const help =
    names.length === 0 ? 'use --from instead of -f' : `choose one with --pool: ${names.join(', ')}`;
  if (name !== undefined) {
    throw new Problem('POOL_UNKNOWN', {
      where: `pool ${name}`,
      detail: 'the Shoot has no such pool',
      help: suggesting(name, names, help),
    });
  }
  throw usage(
    '--pool',
    pools.length === 0
      ? 'the Shoot has no in-place pool'
      : "the Shoot's in-place pools run different versions",
    help,
  );
}

function pathBlocks(
  { possible, steps, reasons }: UpdatePath,
  asked: Partial<PoolVersions>,
): readonly Block[] {
  if (steps.length === 0) return [['Already at the target versions.']];
  const rows = steps.map(({ kubernetes, image, changes, rulesBroken, expired = [] }, index) => [
    index + 1,
    expired.includes('kubernetes') ? `${kubernetes} (expired)` : kubernetes,
    image.name && `${image.name}:${image.version}${expired.includes('image') ? ' (expired)' : ''}`,
    changes.join(','),
    rulesBroken.length === 0 ? 'true' : 'false',
  ]);
  const chain = table(['STEP', 'KUBERNETES', 'IMAGE', 'CHANGES', 'ALLOWED'], rows);
  const unasked = steps.flatMap(({ changes }) => changes).find((part) => asked[part] === undefined);
  const unaskedTitle = unasked === 'image' ? 'the image' : 'Kubernetes';
  const remarks = [
    ...(unasked === undefined
      ? []
      : [`The target cannot be reached without changing ${unaskedTitle} too.`]),
    ...steps.flatMap(({ controlPlane }, index) =>
      controlPlane === undefined
        ? []
        : `Step ${index + 1} needs the control plane at ${controlPlane}: also set spec.kubernetes.version.`,
    ),
  ];
  const broken = reasons.map(
    ({ step, rule, field, detail }) =>
      `  step ${step + 1}: ${field ? `${field}: ` : ''}${detail} (${rule})`,
  );
  return [
    chain,
    ...(remarks.length === 0 ? [] : [remarks]),
    ...(possible
      ? []
      : [['There is no allowed upgrade path. This one breaks the fewest rules:', ...broken]]),
  ];
}
