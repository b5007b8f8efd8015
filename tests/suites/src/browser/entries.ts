/** What somebody puts into a page, and how much of a download it may be. */
export interface Entry {
  readonly name: string;
  /** Lines of an ES module. */
  readonly lines: readonly string[];
  /** Bytes after gzip; absent where nothing was promised. */
  readonly ceiling?: number;
}

const pure = [
  'api',
  'validation',
  'worker-pool',
  'node-state',
  'rollout',
  'declared-features',
  'admission-handlers',
] as const;
const everythingOf = (names: readonly string[]): readonly string[] =>
  names.map(
    (name, index) =>
      `import * as part${index} from '@gardener-inplace/${name}'; export { part${index} };`,
  );

/** Every way to take a part of the packages that has a ceiling, and each pure package by itself. */
export const entries: readonly Entry[] = [
  {
    name: 'the structure of a Shoot',
    lines: [`export { checkShoot } from '@gardener-inplace/api/check';`],
    ceiling: 14_000,
  },
  {
    name: 'the choices and the progress of a form',
    lines: [`export { updateProgress, versionChoices } from '@gardener-inplace/validation';`],
    ceiling: 61_000,
  },
  {
    name: 'the progress alone',
    lines: [`export { updateProgress } from '@gardener-inplace/validation';`],
    ceiling: 5_500,
  },
  {
    name: 'a Shoot with its CloudProfile',
    lines: [
      `export { checkStructure, toStatus, validateCloudProfile, validateShootCreate, validateShootUpdate } from '@gardener-inplace/validation';`,
    ],
    ceiling: 87_000,
  },
  {
    name: 'everything about API, validation and pools',
    lines: everythingOf(['api', 'validation', 'worker-pool']),
    ceiling: 165_000,
  },
  ...pure.map((name) => ({ name: `all of ${name}`, lines: everythingOf([name]) })),
  { name: 'all pure packages', lines: everythingOf(pure) },
];
