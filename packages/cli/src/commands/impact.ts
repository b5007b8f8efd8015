import type { Shoot } from '@gardener-inplace/api';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import { type PoolImpact, reviewShoot, type ShootImpact, type Trigger } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import { required } from '../command-line/required.js';
import { typed, typedWithWarning } from '../files/kinds.js';
import { type FileObject, readFiles } from '../files/read-objects.js';
import { type Block, section, table } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { formatOf, print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { readProfiles } from '../shoots/profiles.js';
import { assumedVersions, chooseShoot, earlierShoot, versionsIn, withoutProfile } from '../shoots/shoot-files.js';
import { nameOf } from '../validation/identity.js';
import { ruleOptions } from '../validation/rule-options.js';

/** What changing a Shoot causes, pool by pool; exit code 1 where the change is not allowed. */
export async function execute(call: Call): Promise<number> {
  formatOf(call);
  const options = ruleOptions(call);
  const { filename, old, new: changed } = call.flags;
  if (filename !== undefined && changed !== undefined) throw usage('-f and --new both name the new Shoot');
  if (filename === undefined && old === undefined) throw usage('--old FILE is missing');
  const objects = await readFiles(call, filename ?? [required(call, 'new')]);
  const impact = await (old === undefined ? fromServer : fromFiles)(call, objects, options);
  print(call, { data: impact, blocks: ({ isWide }) => blocksOf(impact, isWide) });
  return impact.allowed ? 0 : 1;
}

const usage = (detail: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace impact', detail, help: 'use -f FILE to ask the garden, or --old FILE --new FILE' });

async function fromFiles(call: Call, objects: readonly FileObject[], options: JudgeShootOptions): Promise<ShootImpact> {
  const manifest = chooseShoot(call, objects, call.positionals[0]);
  const old = typedWithWarning<Shoot>(call, earlierShoot(call, await readFiles(call, [required(call, 'old')]), manifest), 'Shoot');
  const shoot = typed<Shoot>(manifest, 'Shoot');
  const cloudProfile = (await readProfiles(call, objects)).ofShoot(manifest.value);
  const { impact, unresolved, old: completed } = reviewShoot({ old, shoot, cloudProfile }, options);
  const assumed = assumedVersions(old, versionsIn(completed));
  if (assumed !== undefined) writeLine(call.stderr, `note: ${assumed}`);
  if (nameOf(old) !== nameOf(shoot)) writeLine(call.stderr, `warning: comparing two different Shoots, ${nameOf(old)} and ${nameOf(shoot)}`);
  if (cloudProfile === undefined) writeLine(call.stderr, `note: ${withoutProfile(unresolved)}`);
  return impact();
}

async function fromServer(call: Call, objects: readonly FileObject[], options: JudgeShootOptions): Promise<ShootImpact> {
  if (call.flags.cloudprofile !== undefined) throw usage('--cloudprofile needs --old: the garden uses its own profiles');
  const file = chooseShoot(call, objects, call.positionals[0]);
  const manifest = typed<Shoot>(file, 'Shoot');
  const name = manifest.metadata?.name;
  if (!name) throw new Problem('STRUCTURE', { where: file.where('metadata'), detail: 'the Shoot has no name', help: 'set metadata.name' });
  const { dryRun } = await import('../shoots/garden.js');
  const answer = await dryRun(call, name, manifest);
  if (answer.old === undefined)
    writeLine(call.stderr, `note: there is no Shoot ${name} in ${answer.namespace}, so its creation was checked`);
  const review = reviewShoot(answer, { ...options, unknownFields: 'ignore', defaults: answer.errors.length > 0 });
  // The server's verdict counts; only what --strict asks for is added.
  return review.impact([...answer.errors, ...review.errors.filter(({ rule }) => rule.startsWith('STRICT-'))]);
}

function blocksOf({ pools, errors }: ShootImpact, isWide: boolean): readonly Block[] {
  const concernsAll = errors.length > pools.flatMap(({ blockedBy }) => blockedBy).length;
  const rows = pools.map((pool) => [
    pool.pool,
    pool.fate,
    String(pool.drains),
    String(pool.blockedBy.length === 0 && !concernsAll),
    reasonOf(pool, isWide ? detailed : brief),
  ]);
  const impact = table(['NAME', 'FATE', 'DRAINS', 'ALLOWED', 'BECAUSE'], rows);
  const open = pools.flatMap(({ pool, providerDecides = [] }) => providerDecides.map((path) => `  pool ${pool}: ${path}`));
  const reasons = errors.map(({ field, detail, rule }) => `  ${field}: ${detail} (${rule})`);
  const shrinking = pools.flatMap(({ pool, shrinks = [] }) => shrinks.map((path) => `  pool ${pool}: ${path}`));
  // A misspelt field reads as absent, so the table would show effects that the author never meant.
  if (errors.some(({ rule }) => rule === 'STRUCTURE-01')) return section('The change is not allowed:', reasons);
  return [
    impact,
    ...section('Machines that no longer fit these settings are deleted, in in-place pools too:', shrinking),
    ...section(
      'The provider extension decides about these changes. It may replace the machines, or refuse them in an in-place pool:',
      open,
    ),
    ...section('The change is not allowed:', reasons),
  ];
}

function reasonOf(
  { triggers, atOnce, error, providerDecides, shrinks, blockedBy }: PoolImpact,
  show: (trigger: Trigger) => string,
): string {
  if (error !== undefined) return `${error.detail} (${error.code})`;
  const open = [...(shrinks ? ['machines may be deleted'] : []), ...(providerDecides ? ['the provider extension decides'] : [])];
  const refused = blockedBy.some(({ rule }) => rule.startsWith('V-PROV-')) ? ['the provider extension refuses'] : [];
  return [...triggers.map(show), ...atOnce.map((trigger) => `${show(trigger)} at once`), ...open, ...refused].join(', ');
}

const brief = ({ item }: Trigger): string => item;

const detailed = ({ item, before = '<unset>', after = '<unset>' }: Trigger): string => `${item} ${before} to ${after}`;
