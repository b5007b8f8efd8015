import { parseArgs } from 'node:util';
import { features } from './features/features.js';
import { garden } from './garden/garden.js';
import { whyNoGo } from './harness/go-program.js';
import type { Effort, Outcome } from './outcome.js';
import { profiles } from './profiles/profiles.js';
import { shoots } from './shoots/shoots.js';
import { validation } from './validation/validation.js';

interface Subject {
  readonly name: string;
  readonly count: number;
  readonly run: (effort: Effort) => readonly Outcome[] | Promise<readonly Outcome[]>;
}

const subjects: readonly Subject[] = [
  { name: 'features', count: 100_000, run: features },
  { name: 'validation', count: 20_000, run: validation },
  { name: 'profiles', count: 100_000, run: profiles },
  { name: 'garden', count: 1, run: garden },
  { name: 'shoots', count: 100_000, run: shoots },
];

const usage = `npm run check -- oracle [${subjects.map(({ name }) => name).join('|')}] [--count N] [--seed N]`;

const main = async (): Promise<number> => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      count: { type: 'string' },
      seed: { type: 'string', default: '1' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) {
    console.log(usage);
    return 0;
  }
  const unknown = positionals.find((name) => !subjects.some((subject) => subject.name === name));
  const numbers = [values.count ?? '1', values.seed].map(Number);
  if (
    unknown !== undefined ||
    numbers[0] === 0 ||
    !numbers.every((number) => Number.isSafeInteger(number) && number >= 0)
  ) {
    console.error(usage);
    return 1;
  }
  const reason = whyNoGo();
  if (reason !== undefined) {
    console.error(reason);
    return 1;
  }
  const chosen = subjects.filter(
    ({ name }) => positionals.length === 0 || positionals.includes(name),
  );
  let ok = true;
  for (const { count, run } of chosen) {
    for (const outcome of await run({
      count: Number(values.count ?? count),
      seed: Number(values.seed),
    })) {
      outcome.lines.forEach((line) => console.log(line));
      ok &&= outcome.ok;
    }
  }
  return ok ? 0 : 1;
};

process.exitCode = await main();
