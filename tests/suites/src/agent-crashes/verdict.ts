import { createPublicKey } from 'node:crypto';
import type { Journal } from '@gardener-inplace/node-agent';
import { paths } from '@gardener-inplace/node-agent/internal';
import type { RecordedCrash } from './crash-points.js';
import { signedPrefix } from './machine/cluster.js';
import type { Disk, Tree } from './machine/disk.js';
import { kubeletBinary } from './machine/host.js';
import type { Image, Machine } from './machine/machine.js';

export interface Outcome {
  readonly image: Image;
  readonly running: ReadonlyMap<string, string>;
  readonly jobs: readonly string[];
  /** Jobs of the step that the crash interrupted. */
  readonly interruptedJobs: readonly string[];
  readonly orders: number;
  readonly deletedPods: readonly string[];
  readonly commandRuns: number;
  /** Rules that were broken, whatever the uninterrupted run did. */
  readonly problems: readonly string[];
  /** Size of the journal at each crash. */
  readonly journalSizes: readonly number[];
  readonly possibleCrashes: readonly RecordedCrash[];
}

type Facts = ReadonlyMap<string, string>;

/** What the agent keeps for one boot. */
const volatile = '/run/gardener-inplace-node-agent';

const factsOfFiles = (tree: Tree): Facts =>
  new Map(
    [...tree]
      .filter(([path]) => !path.startsWith(volatile))
      .map(([path, { mode, content }]) => [path, `${mode.toString(8)} ${content ?? 'directory'}`]),
  );

const differingKeys = (a: Facts, b: Facts): readonly string[] =>
  [...new Set([...a.keys(), ...b.keys()])].filter((key) => a.get(key) !== b.get(key));

/** An agent at rest has everything on disk, except its lock. */
export const unsynced = (disk: Disk): readonly string[] =>
  differingKeys(factsOfFiles(disk.tree('visible')), factsOfFiles(disk.tree('synced')))
    .filter((path) => !path.startsWith(paths.lock))
    .map((path) => `${path} is not synced`);

/** What must not be there once the agent has stopped. */
export function leftovers({ disk, host }: Machine): readonly string[] {
  const files = disk.scan();
  return [
    ...[...host.mounts].map((path) => `${path} is still mounted`),
    ...[...files.keys()]
      .filter((path) => /^\/tmp\/|\.lock|[.-]new$|image-mount|\/staged/.test(path))
      .map((path) => `${path} was left behind`),
    ...[...host.images]
      .filter(
        (image) => image.startsWith('kubelet:') && image !== `kubelet:${disk.read(kubeletBinary)}`,
      )
      .map((image) => `image ${image} was left behind`),
    ...differingKeys(factsOfFiles(files), factsOfFiles(disk.tree('visible'))).map(
      (path) => `${path} was changed unseen by the probe`,
    ),
    ...repeatedEntries(JSON.parse(disk.read(paths.journal) ?? '{}')).map(
      (entry) => `the journal repeats ${entry}`,
    ),
  ];
}

/** A certificate that was issued during the run must be stored with the key that requested it. */
export function mismatchedKeys(disk: Disk): readonly string[] {
  return [...disk.scan()].flatMap(([path, { content = '' }]) => {
    const field = (name: string): string =>
      atob(new RegExp(`"client-${name}-data": "([^"]+)"`).exec(content)?.[1] ?? '');
    if (!field('certificate').startsWith(signedPrefix)) return [];
    const request = Buffer.from(field('certificate').slice(signedPrefix.length), 'base64');
    const publicKey = createPublicKey(field('key')).export({ type: 'spki', format: 'der' });
    return request.includes(publicKey) ? [] : [`${path} has a certificate for another key`];
  });
}

function repeatedEntries(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const entries = Array.isArray(value) ? value.map((entry) => JSON.stringify(entry)) : [];
  return [
    ...entries.filter((entry, at) => entries.indexOf(entry) < at),
    ...Object.values(value).flatMap(repeatedEntries),
  ];
}

/**
 * These record how the machine got to its end. A machine that boots into the new system early never
 * runs the command.
 */
const records: readonly string[] = [
  paths.commandOutput,
  paths.commandSupervisor,
  paths.commandTrace,
];

const withoutChance = (text: string): string =>
  text
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replaceAll(/boot-\d+/g, 'BOOT')
    .replaceAll(/("client-key-data": )"[^"]+"/g, '$1KEY')
    .replaceAll(/(?<="client-certificate-data": ")[^"]+/g, (data) =>
      atob(data).startsWith(signedPrefix) ? 'SIGNED' : data,
    );

function factsOf({ image: { files, node, enabled }, running, deletedPods }: Outcome): Facts {
  const journal = files.get(paths.journal);
  const { applied, answered, leftovers, run } = JSON.parse(journal?.content || '{}') as Journal;
  const facts: (readonly [string, string])[] = [
    ...[...factsOfFiles(files)].filter(([path]) => !records.includes(path)),
    [
      paths.journal,
      JSON.stringify({ mode: journal?.mode, applied, answered, leftovers, failure: run?.failure }),
    ],
    ...Object.entries(node.metadata?.labels ?? {}).map(
      ([key, value]) => [`label ${key}`, value] as const,
    ),
    ...Object.entries(node.metadata?.annotations ?? {}).map(
      ([key, value]) => [`annotation ${key}`, value] as const,
    ),
    ...(node.status?.conditions ?? []).map(
      ({ type, status, reason }) => [`condition ${type}`, `${status} ${reason}`] as const,
    ),
    ['spec of the Node', JSON.stringify(node.spec)],
    ...[...running].map(([unit, startedWith]) => [`running ${unit}`, startedWith] as const),
    ['enabled units', enabled.join()],
    ['restarted pods', deletedPods.toSorted().join()],
  ];
  return new Map(facts.map(([key, value]) => [key, withoutChance(value)]));
}

/** How the end of a run differs from that of the uninterrupted run. */
export function differences(expected: Outcome, actual: Outcome): readonly string[] {
  const wanted = factsOf(expected);
  const actualFacts = factsOf(actual);
  return differingKeys(wanted, actualFacts).map((key) => {
    const a = wanted.get(key);
    const b = actualFacts.get(key);
    let common = 0;
    while (a?.[common] === b?.[common] && common < (a?.length ?? 0)) common += 1;
    const excerpt = (text?: string): string =>
      JSON.stringify(text?.slice(Math.max(0, common - 40), common + 160)) ?? 'nothing';
    return `${key}: expected ${excerpt(a)}, found ${excerpt(b)}`;
  });
}
