// Prints a test for promtool, which runs the query of the pool's check `longhorn` on series like
// those of Longhorn's managers.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const pool = parse(readFileSync(process.argv[2], 'utf8'));
const { query } = pool.spec.policy.checks.find(({ name }) => name === 'longhorn');

const inputSeries = (series, value) => ({ series, values: String(value) });
const manager = (pod, isUp) =>
  inputSeries(`up{job="longhorn-backend", pod="${pod}"}`, Number(isUp));

/** Longhorn has a series for each possible state, and the current one has the value 1. */
const states = (metric, name, possible, current) =>
  possible.map((state) =>
    inputSeries(`${metric}{volume="${name}", state="${state}"}`, Number(state === current)),
  );

const volume = (name, state, robustness) => [
  ...states('longhorn_volume_state', name, ['attached', 'detached'], state),
  ...states(
    'longhorn_volume_robustness',
    name,
    ['unknown', 'healthy', 'degraded', 'faulted'],
    robustness,
  ),
];

const healthy = [manager('a', true), ...volume('first', 'attached', 'healthy')];

const cases = [
  { name: 'every volume is healthy', series: healthy, passes: true },
  {
    name: 'a volume is not in use',
    series: [...healthy, ...volume('second', 'detached', 'unknown')],
    passes: true,
  },
  {
    name: 'a volume is being rebuilt',
    series: [...healthy, ...volume('second', 'attached', 'degraded')],
    passes: false,
  },
  {
    name: 'a volume has no replica left',
    series: [...healthy, ...volume('second', 'detached', 'faulted')],
    passes: false,
  },
  {
    name: 'the health of a volume in use is unknown',
    series: [...healthy, ...volume('second', 'attached', 'unknown')],
    passes: false,
  },
  {
    name: 'one manager does not report its volumes',
    series: [...healthy, manager('b', false)],
    passes: false,
  },
  { name: 'no volume is reported', series: [manager('a', true)], passes: false },
  {
    name: 'the job has another name',
    series: volume('first', 'attached', 'healthy'),
    passes: false,
  },
  { name: 'Longhorn is not scraped', series: [], passes: false },
  {
    name: 'Longhorn is older than 1.11',
    series: [manager('a', true), inputSeries('longhorn_volume_robustness{volume="a"}', 2)],
    passes: false,
  },
];

const tests = cases.map(({ name, series, passes }) => ({
  name,
  interval: '1m',
  input_series: series,
  // A check passes if its query returns no series.
  promql_expr_test: [
    {
      expr: `group(${query})`,
      eval_time: '0m',
      exp_samples: passes ? [] : [{ labels: '{}', value: 1 }],
    },
  ],
}));
console.log(JSON.stringify({ tests }));
