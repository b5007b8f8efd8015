import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { medianRound } from '../measure.js';
import type { Ceiling, Comparison } from '../row.js';

export const lightnessRows = {
  size: 'plugin: installed size',
  start: 'plugin: start of validate',
} as const;

const plugin = fileURLToPath(
  new URL('.', import.meta.resolve('@gardener-inplace/cli/package.json')),
);
const quickstart = fileURLToPath(new URL('../../../../examples/quickstart/', import.meta.url));

/**
 * The built plugin is all that npm installs. scripts/check-packages.mjs weighs a real installation.
 */
export function installedSize(): Ceiling {
  const { dependencies } = JSON.parse(readFileSync(join(plugin, 'package.json'), 'utf8')) as {
    readonly dependencies?: object;
  };
  if (dependencies !== undefined) {
    throw new Error('the plugin has dependencies, which this row does not count');
  }
  const files = readdirSync(join(plugin, 'dist'), { recursive: true, withFileTypes: true }).filter(
    (entry) => entry.isFile(),
  );
  const bytes = files.reduce(
    (sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size,
    0,
  );
  return {
    name: lightnessRows.size,
    input: `${files.length} files`,
    unit: 'MB',
    ours: bytes / 1e6,
    limit: 20,
  };
}

/** Milliseconds. */
type Times = Readonly<Record<'wall' | 'processor', number>>;

/** Node cannot tell the processor time of a child, but bash can. */
function timesOf(args: readonly string[]): Times {
  const script = 'TIMEFORMAT="%3R %3U %3S"; time "$@" &> /dev/null';
  // Node 20 reads these certificates at every start, which would more than double the floor.
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', process.execPath, ...args], {
    encoding: 'utf8',
    env,
  });
  if (status !== 0) throw new Error(`node ${args.join(' ')} exited with ${status}`);
  // The locale decides between a point and a comma.
  const [wall = NaN, user = NaN, system = NaN] = stderr
    .replace(/[.,]/g, '')
    .trim()
    .split(' ')
    .map(Number);
  return { wall, processor: user + system };
}

/**
 * `validate` against a Node that does nothing. The median of 21 rounds counts, in wall or
 * processor time, whichever compares worse.
 */
export function validateStart(): Comparison {
  const files = [
    '-f',
    join(quickstart, 'shoot.yaml'),
    '--cloudprofile',
    join(quickstart, 'cloudprofile.yaml'),
  ];
  const runs = Array.from({ length: 21 }, () => ({
    ours: timesOf([join(plugin, 'dist/bin.js'), 'validate', ...files]),
    floor: timesOf(['-e', '0']),
  }));
  const median = (clock: keyof Times) => {
    const rounds = runs.map(({ ours, floor }) => ({ ours: ours[clock], baseline: floor[clock] }));
    const { ours, baseline } = medianRound(rounds);
    return { clock, ours, baseline, ratio: ours / baseline };
  };
  const wall = median('wall');
  const processor = median('processor');
  const { clock, ours, baseline } = wall.ratio > processor.ratio ? wall : processor;
  return {
    name: lightnessRows.start,
    input: `a Shoot and its CloudProfile, ${clock} time`,
    unit: 'ms',
    ours,
    baseline: { name: 'node -e 0', value: baseline },
    limit: 5,
  };
}
