import { parseArgs } from 'node:util';
import { comparisons } from './comparisons.js';
import { planRow } from './comparisons/pool-plan.js';
import { featureMemory, memoryRow } from './comparisons/feature-memory.js';
import { chartRow, chartSizes } from './controller-memory/chart-sizes.js';
import {
  conductorCost,
  conductorRows,
  conductorTime,
  conductorTimeRow,
} from './controller-memory/conductor-cost.js';
import { controllerMemory, controllerMemoryRow } from './controller-memory/controller-memory.js';
import { plainNodeRows, plainNodes } from './controller-memory/plain-nodes.js';
import { rolloutTimeRow, rolloutTimes, timesAgainstWork, totalWorkRow } from './rollout-time.js';
import { rolloutWaits, rolloutWaitsRow } from './rollout-waits.js';
import { evictionRows, realEvictions, simulatedEvictions } from './evictions/evictions.js';
import { fleet } from './fleet/fleet.js';
import { idleAgent, idleAgentRow } from './idle-agent/idle-agent.js';
import { poolTraffic, poolTrafficRow } from './idle-agent/pool-traffic.js';
import { informerCache } from './informer/informer-cache.js';
import { slowList, slowListRow } from './informer/slow-list.js';
import { jsonFile } from './json-file.js';
import { measure } from './measure.js';
import { planGrowth } from './plan-growth/plan-growth.js';
import { dumpRows, dumps } from './plugin/dumps.js';
import { installedSize, lightnessRows, validateStart } from './plugin/lightness.js';
import { downloadedBytes, drainCheckTime, readRows, serverMemory } from './plugin/reads.js';
import type { Row } from './row.js';

const usage = `usage: npm run bench -- [--json] [--smoke] [--only TEXT]

  --json   one object a line
  --smoke  a short run
  --only   rows whose name has this in it`;

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    smoke: { type: 'boolean', default: false },
    only: { type: 'string', default: '' },
    help: { type: 'boolean', short: 'h', default: false },
  },
});
// A smoke run measures the same, only shorter: a smaller input would be another question.
const effort = values.smoke
  ? { rounds: 6, roundMs: 60, warmUpMs: 400 }
  : { rounds: 9, roundMs: 300, warmUpMs: 1_000 };

const readable = ({
  name,
  input,
  unit = 'µs',
  ours,
  peer,
  floor,
  ratio,
  goal,
  met,
  informs,
}: Row): string => {
  const outcome = met ? 'met' : 'NOT MET';
  const verdict = met === undefined || goal === undefined ? '' : `, goal ${goal}: ${outcome}`;
  if (Number.isNaN(ours)) return `${name} ${input}`;
  if (informs) return `${name} (${input}): ${ours} ${unit}${verdict}`;
  const other = peer === undefined ? floor : peer;
  const otherName = peer === undefined ? 'floor' : 'peer';
  const against =
    other === undefined
      ? 'its peer is not installed'
      : `${otherName} ${other} ${unit}, ratio ${ratio}`;
  return `${name} (${input}): ${ours} ${unit}, ${against}${verdict}`;
};

const known = new Set<string>();
const isAsked = (name: string): boolean => {
  known.add(name);
  return name.includes(values.only);
};

type Measurement = () => Row | Promise<Row> | Iterable<Row> | AsyncIterable<Row>;

const isLong = !values.smoke;
const hasProc = !values.smoke && process.platform === 'linux';

/** The names of its rows, whether it can run here, and how. */
const measurements: readonly (readonly [readonly string[], boolean, Measurement])[] = [
  ...[...comparisons(values.smoke)].map(
    (comparison) => [[comparison.name], true, () => measure(comparison, effort)] as const,
  ),
  // A short run only informs: it is too short for figures that near a goal.
  [[planRow], true, () => planGrowth(effort, values.smoke ? undefined : 13)],
  [[memoryRow], true, featureMemory],
  [['informer'], true, () => informerCache(values.smoke)],
  [[slowListRow], true, slowList],
  [['reading a JSON file'], isLong, jsonFile],
  [[lightnessRows.size], true, installedSize],
  [[lightnessRows.start], isLong, validateStart],
  [[readRows.bytes], true, downloadedBytes],
  [[readRows.memory], isLong, serverMemory],
  [[readRows.time], isLong, drainCheckTime],
  [Object.values(dumpRows), true, () => dumps(values.smoke)],
  [[rolloutTimeRow], isLong, rolloutTimes],
  [[totalWorkRow], isLong, timesAgainstWork],
  [[rolloutWaitsRow], isLong, rolloutWaits],
  [[evictionRows.simulated], true, simulatedEvictions],
  [[evictionRows.real], isLong, realEvictions],
  [['fleet'], isLong, fleet],
  [[controllerMemoryRow], hasProc, controllerMemory],
  [Object.values(conductorRows), hasProc, conductorCost],
  [[conductorTimeRow], hasProc, conductorTime],
  [Object.values(plainNodeRows), hasProc, plainNodes],
  [[chartRow], hasProc, chartSizes],
  [[idleAgentRow], hasProc, idleAgent],
  [[poolTrafficRow], hasProc, poolTraffic],
];

/** A measurement that throws is a failed row, and the later ones still run. */
async function* rows(): AsyncGenerator<Row> {
  for (const [names, canRun, take] of measurements) {
    if (!canRun || names.filter(isAsked).length === 0) continue;
    try {
      const taken = await take();
      yield* 'name' in taken ? [taken] : taken;
    } catch (error) {
      yield {
        name: names.join(', '),
        input: `failed: ${String(error)}`,
        ours: Number.NaN,
        informs: true,
        met: false,
      };
    }
  }
}

/**
 * A row is skipped if it has a goal but its peer is missing. A short run does without the peers
 * that Go builds.
 */
async function run(): Promise<Record<'passed' | 'failed' | 'skipped', number>> {
  const count = { passed: 0, failed: 0, skipped: 0 };
  for await (const row of rows()) {
    const isUnjudged = !values.smoke && row.goal !== undefined && row.met === undefined;
    if (row.met === false) count.failed += 1;
    else if (isUnjudged) count.skipped += 1;
    else count.passed += 1;
    console.log(values.json ? JSON.stringify(row) : readable(row));
  }
  return count;
}

if (values.help) {
  console.log(usage);
} else {
  const { passed, failed, skipped } = await run();
  const isEmpty = passed + failed + skipped === 0;
  if (isEmpty) {
    console.error(
      [`no row has ${JSON.stringify(values.only)} in its name; there are:`, ...known].join('\n  '),
    );
  } else {
    console.error(`${passed} passed, ${failed} failed, ${skipped} skipped`);
  }
  process.exitCode = isEmpty || failed > 0 ? 1 : 0;
}
