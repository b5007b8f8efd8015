import type { Shoot } from '@gardener-inplace/api';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import { type ImpactNote, reviewShoot } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import { required } from '../command-line/required.js';
import { ofKind, typed, typedWithWarning } from '../files/kinds.js';
import { isFolder } from '../files/list-files.js';
import type { FileObject } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';
import { requireOutputFormat, print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { changedShoot } from '../shoots/apply.js';
import {
  forEachShoot,
  isInNamespace,
  readShootFiles,
  severalShoots,
  type ShootAnswer,
  shootBlocks,
} from '../shoots/each-shoot.js';
import { hasNote, impactBlocks, isUntouched } from '../shoots/impact-blocks.js';
import { assessShootChange, type ShootChange } from '../shoots/lost-features.js';
import { type Profiles, readProfiles } from '../shoots/profiles.js';
import {
  assumedVersions,
  chooseShoot,
  earlierShoot,
  formatShootName,
  listShootVersions,
  withoutProfile,
} from '../shoots/shoot-files.js';
import { identityOf, formatObjectName } from '../validation/identity.js';
import { ruleOptions } from '../validation/rule-options.js';

/** What changing Shoots causes, pool by pool; exit code 1 where the change is not allowed. */
export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const options = ruleOptions(call);
  const { filename, old, new: changed } = call.flags;
  if (filename !== undefined && changed !== undefined) {
    throw usage('-f and --new both name the new Shoot');
  }
  if (filename === undefined && old === undefined) throw usage('--old FILE is missing');
  const paths = filename ?? [required(call, 'new')];
  const name = call.positionals[0];
  const objects = await readShootFiles(call, paths, name);
  const earlier = old === undefined ? undefined : await readShootFiles(call, [old], name);
  if (earlier === undefined && call.flags.cloudprofile !== undefined) {
    throw usage('--cloudprofile needs --old: the garden uses its own profiles');
  }
  const stored = earlier === undefined ? [] : ofKind(earlier, 'Shoot');
  const isAdded = (manifest: FileObject): boolean =>
    !stored.some((each) => maySame(each, manifest));
  // Two files are compared whatever their Shoots are called. In folders, names decide.
  const areFolders =
    old !== undefined && name === undefined && (await isFolder(old)) && (await isFolder(paths[0]!));
  const shoots = severalShoots(call, objects, name, (manifest) => areFolders && isAdded(manifest));
  const only = shoots === undefined ? chooseShoot(call, objects, name) : undefined;
  const profiles = earlier && (await readProfiles(call, objects));
  function assessImpact(noting: Call, manifest: FileObject): ShootChange | Promise<ShootChange> {
    if (earlier === undefined) return fromServer(noting, manifest, options);
    const isNew = only === undefined && isAdded(manifest);
    return fromFiles(
      noting,
      isNew ? undefined : earlierShoot(noting, earlier, manifest),
      manifest,
      profiles!,
      options,
    );
  }
  const gone = stored.filter(
    (each) =>
      isInNamespace(call, each) && !(shoots ?? [only!]).some((manifest) => maySame(each, manifest)),
  );
  const removed = [...new Set(gone.map(formatShootName))];
  if (shoots !== undefined) {
    return printAll(call, await forEachShoot(call, shoots, assessImpact), removed);
  }
  if (areFolders && removed.length > 0) {
    writeLine(call.stderr, `warning: no longer in the files: ${removed.join(', ')}`);
  }
  const impact = await assessImpact(call, only!);
  print(call, { data: impact, blocks: ({ isWide }) => impactBlocks(impact, isWide) });
  return impact.allowed ? 0 : 1;
}

/** Manifests often leave the namespace to `kubectl -n`. */
function maySame({ value: one }: FileObject, { value: other }: FileObject): boolean {
  const a = identityOf(one);
  const b = identityOf(other);
  return (
    a.name === b.name && (a.namespace === b.namespace || a.namespace === '' || b.namespace === '')
  );
}

function printAll(
  call: Call,
  answers: readonly ShootAnswer<ShootChange>[],
  removed: readonly string[],
): number {
  const titles = (holds: (impact: ShootChange | undefined) => boolean): readonly string[] =>
    answers.filter(({ answer }) => holds(answer)).map(({ title }) => title);
  const quiet = titles((impact) => impact !== undefined && isUntouched(impact));
  const refused = titles((impact) => impact?.allowed !== true);
  const drained = titles((impact) => impact?.pools.some(({ drains }) => drains) === true);
  const line = (title: string, names: readonly string[]) =>
    names.length === 0 ? [] : `${title}: ${names.join(', ')}`;
  const noted = (code: ImpactNote['code']) =>
    titles((impact) => impact?.pools.some((pool) => hasNote(pool, code)) === true);
  const summary = [
    line('No effect on the nodes of', quiet),
    line('No longer in the files', removed),
    line('Not allowed or not checked', refused),
    line(
      'Machines may be deleted in',
      titles((impact) => impact?.pools.some(({ shrinks }) => shrinks !== undefined) === true),
    ),
    line(
      'Declared features are lost in',
      titles(
        (impact) => impact?.pools.some(({ lostFeatures }) => lostFeatures !== undefined) === true,
      ),
    ),
    line('A taint evicts pods in', noted('evictsPods')),
    line('An update never finishes in', noted('neverFinishes')),
    line('Some effects are not known in', noted('unknown')),
    `Nodes are drained in ${drained.length} of ${answers.length} Shoots${drained.length === 0 ? '.' : `: ${drained.join(', ')}`}`,
  ];
  const shown = answers.filter(({ title }) => !quiet.includes(title));
  print(call, {
    data: {
      allowed: refused.length === 0,
      shoots: answers.map(({ data, answer, error }) => ({
        ...data,
        allowed: false,
        ...answer,
        error,
      })),
      removed,
    },
    blocks: ({ isWide }) => [
      ...shown.flatMap((each) => shootBlocks(each, (impact) => impactBlocks(impact, isWide))),
      summary.flat(),
    ],
  });
  return refused.length === 0 ? 0 : 1;
}

const usage = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace impact',
    detail,
    help: 'use -f FILE to ask the garden, or --old FILE --new FILE',
  });

function fromFiles(
  call: Call,
  stored: FileObject | undefined,
  manifest: FileObject,
  profiles: Profiles,
  options: JudgeShootOptions,
): ShootChange {
  const old = stored && typedWithWarning<Shoot>(call, stored, 'Shoot');
  const shoot = typed<Shoot>(manifest, 'Shoot');
  const cloudProfile = profiles.ofShoot(manifest.value);
  const review = reviewShoot({ old, shoot: changedShoot(old, shoot), cloudProfile }, options);
  const { unresolved, old: completed } = review;
  const assumed = assumedVersions(old, listShootVersions(completed));
  if (assumed !== undefined) writeLine(call.stderr, `note: ${assumed}`);
  if (old === undefined) {
    writeLine(
      call.stderr,
      'note: no old Shoot has this name and namespace, so its creation is checked',
    );
  } else if (formatObjectName(old) !== formatObjectName(shoot)) {
    writeLine(
      call.stderr,
      `warning: comparing two different Shoots, ${formatObjectName(old)} and ${formatObjectName(shoot)}`,
    );
  }
  if (cloudProfile === undefined) writeLine(call.stderr, `note: ${withoutProfile(unresolved)}`);
  return assessShootChange(review);
}

async function fromServer(
  call: Call,
  file: FileObject,
  options: JudgeShootOptions,
): Promise<ShootChange> {
  const manifest = typed<Shoot>(file, 'Shoot');
  const name = manifest.metadata?.name;
  if (!name) {
    throw new Problem('STRUCTURE', {
      where: file.where('metadata'),
      detail: 'the Shoot has no name',
      help: 'set metadata.name',
    });
  }
  const { dryRun } = await import('../shoots/garden.js');
  const answer = await dryRun(call, name, manifest);
  if (answer.old === undefined) {
    writeLine(
      call.stderr,
      `note: there is no Shoot ${name} in ${answer.namespace}, so its creation was checked`,
    );
  }
  const review = reviewShoot(
    { old: answer.old, shoot: answer.shoot, cloudProfile: answer.cloudProfile },
    { ...options, unknownFields: 'ignore', defaults: answer.errors.length > 0 },
  );
  // The server decides whether the change is allowed. Only the errors of --strict are added.
  return assessShootChange(review, [
    ...answer.errors,
    ...review.errors.filter(({ rule }) => rule.startsWith('STRICT-')),
  ]);
}
