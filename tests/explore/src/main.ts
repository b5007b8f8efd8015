import { parseArgs } from 'node:util';
import { conductorConfigurations } from './conductor/conductor.js';
import { configurationsFor } from './configurations.js';
import { inPlacePoolConfigurations } from './in-place-pool/in-place-pool.js';
import { runMutations } from './mutations/run-mutations.js';
import { exploreAll } from './pool.js';
import type { Outcome } from './search/finding.js';

const usage = `usage: npm run check -- explore [--deep] [--seed N] [--only TEXT] [--except TEXT] [--states N] [--minutes N] | --mutations

  --deep       what takes hours
  --seed       of the walks, 1 by default
  --only       pools or mutations whose name contains this text; each line of a run begins with the name
  --except     leave out the pools whose name contains this text
  --states     visit at most N states of each pool, the same on every machine; random walks are not limited
  --minutes    end after so long, smallest pools first; by default every pool is explored
  --mutations  break the state machine on purpose, and see that it is found`;

const { values } = parseArgs({
  options: {
    deep: { type: 'boolean', default: false },
    seed: { type: 'string', default: '1' },
    mutations: { type: 'boolean', default: false },
    only: { type: 'string', default: '' },
    except: { type: 'string' },
    states: { type: 'string' },
    minutes: { type: 'string' },
    help: { type: 'boolean', short: 'h', default: false },
  },
});

const lineOf = ({ name, end, states, transitions, milliseconds }: Outcome): string =>
  `${end.padEnd(9)} ${name}: ${states} distinct states, ${transitions} transitions, ${(milliseconds / 1000).toFixed(1)} s`;

const told = (outcome: Outcome): void => {
  console.log(lineOf(outcome));
  for (const { problem, trace } of outcome.findings) {
    console.log(
      [`  broken: ${problem}`, ...trace.map((line, index) => `  ${index + 1}. ${line}`)].join('\n'),
    );
  }
};

async function run(): Promise<boolean> {
  if (values.help) {
    console.log(usage);
    return true;
  }
  if (values.mutations) return (await runMutations(values.only)) === 0;
  const minutes = values.minutes === undefined ? undefined : Number(values.minutes);
  if (minutes !== undefined && !(minutes > 0 && minutes <= 10_000)) {
    console.error(`--minutes ${values.minutes}: give a number from 0 to 10000`);
    return false;
  }
  const cap = Number(values.states ?? Infinity);
  if (values.states !== undefined && !(Number.isSafeInteger(cap) && cap > 0)) {
    console.error(`--states ${values.states}: give a whole number above 0`);
    return false;
  }
  const all = [
    ...configurationsFor(values.deep),
    ...conductorConfigurations(values.deep),
    ...inPlacePoolConfigurations(values.deep),
  ];
  const isLeftOut = (name: string): boolean =>
    values.except !== undefined && name.includes(values.except);
  const asked = all.filter(({ name }) => name.includes(values.only) && !isLeftOut(name));
  if (asked.length === 0) {
    console.error(
      ['no pool has such a name; there are:', ...all.map(({ name }) => `  ${name}`)].join('\n'),
    );
    return false;
  }
  const subject = import.meta.resolve('./planners.js');
  const jobs = asked.map((configuration) => ({
    configuration: { ...configuration, cap: Math.min(cap, configuration.cap) },
    subject,
    seed: Number(values.seed),
  }));
  const outcomes = await (minutes === undefined
    ? exploreAll(jobs, 2, told)
    : exploreAll(jobs.toReversed(), 2, told, AbortSignal.timeout(minutes * 60_000)));
  if (outcomes.length < jobs.length) {
    console.log(
      `left out after ${minutes} min: ${jobs.length - outcomes.length} of ${jobs.length} pools`,
    );
  }
  const sum = (count: (outcome: Outcome) => number): number =>
    outcomes.reduce((total, outcome) => total + count(outcome), 0);
  const broken = sum(({ findings }) => findings.length);
  console.log(
    `${sum(({ states }) => states)} distinct states, ${sum(({ transitions }) => transitions)} transitions, ${broken} broken`,
  );
  return broken === 0;
}

process.exitCode = (await run()) ? 0 : 1;
