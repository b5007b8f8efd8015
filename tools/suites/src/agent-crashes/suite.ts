import { createHash } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { bundleAgent, bundleProbe } from './bundle.js';
import { type Case, caseNamed, crashCase, fixedCases, type Reference } from './cases.js';
import { distinct, endings } from './crash-points.js';
import { bareImage } from './machine/machine.js';
import { play, type Setup } from './play.js';
import { preparation, type Scenario, scenarios } from './scenarios.js';
import type { Outcome } from './verdict.js';

export interface Options {
  /** Names of cases, or beginnings of names. Default: every scenario. */
  readonly names: readonly string[];
  readonly all?: boolean | undefined;
  readonly everyPoint?: boolean | undefined;
  readonly list?: boolean | undefined;
  readonly trace?: boolean | undefined;
}

/** Without --all, this many cases are played of each scenario and ending. */
const sampleSize = 6;
/** A case takes a few seconds; one that takes this long hangs. */
const caseSeconds = 120;

/** Returns whether every case passed. */
export async function runSuite(folder: string, options: Options): Promise<boolean> {
  const setup = await prepare(folder);
  const references = new Map<Scenario, Promise<Outcome>>();
  const reference: Reference = (scenario) => {
    const outcome = references.get(scenario) ?? play(setup, scenario);
    references.set(scenario, outcome);
    return outcome;
  };
  const cases = await selectCases(options, reference);
  if (options.list === true) {
    for (const { name } of cases) console.log(name);
    return true;
  }
  console.log(`Playing ${cases.length} cases.`);
  const queue = [...cases];
  const count = { passed: 0, failed: 0 };
  const work = async (): Promise<void> => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const traced = { ...setup, trace: options.trace === true ? console.log : undefined };
      const hang = sleep(caseSeconds * 1000, [`the case did not end within ${caseSeconds} s`]);
      const problems = await Promise.race([next.run(traced, reference), hang]).catch((error: unknown) => [String(error)]);
      count[problems.length === 0 ? 'passed' : 'failed'] += 1;
      if (problems.length > 0) console.log([`FAILED ${next.name}`, ...problems].join('\n    '));
      const played = count.passed + count.failed;
      if (played % 100 === 0) console.log(`${played} of ${cases.length} after ${Math.round(process.uptime())} s`);
    }
  };
  await Promise.all(Array.from({ length: options.trace === true ? 1 : Math.min(availableParallelism() + 1, 8) }, work));
  if (count.failed > 0) console.log('To replay a case: pnpm agent-crashes --trace NAME');
  console.log(`${count.passed} passed, ${count.failed} failed, 0 skipped`);
  return count.failed === 0;
}

async function prepare(folder: string): Promise<Setup> {
  const [probeFile, bundle] = await Promise.all([bundleProbe(join(folder, 'probe.cjs')), bundleAgent(join(folder, 'agent.js'))]);
  const { image, jobs, problems } = await play({ folder, probeFile, bundle, image: bareImage, setupJobs: [] }, preparation);
  if (problems.length > 0) throw new Error(['the agent did not set up a bare machine:', ...problems].join('\n    '));
  return { folder, probeFile, bundle, image, setupJobs: jobs };
}

async function selectCases({ names, all, everyPoint }: Options, reference: Reference): Promise<readonly Case[]> {
  const named = names.flatMap((name) => caseNamed(name) ?? []);
  const prefixes = names.length === 0 ? [''] : names.filter((name) => caseNamed(name) === undefined);
  const isWanted = ({ name }: Case): boolean => prefixes.some((prefix) => name.startsWith(prefix));
  const recorded = scenarios.filter(({ name }) => prefixes.some((prefix) => name.startsWith(prefix) || prefix.startsWith(`${name}/`)));
  const groups: (readonly Case[])[] = [];
  for (const scenario of recorded) {
    const { possibleCrashes } = await reference(scenario);
    const different = distinct(possibleCrashes);
    console.log(`${scenario.name}: ${possibleCrashes.length} possible crashes leave ${different.length} different worlds`);
    for (const ending of endings) {
      const crashes = (everyPoint === true ? possibleCrashes : different).filter((crash) => crash.ending === ending);
      groups.push(shuffled(crashes.map((crash) => crashCase(scenario, crash)).filter(isWanted)));
    }
  }
  if (recorded.length > 0 && everyPoint !== true) console.log('Of crashes that leave the same world, only the first is a case.');
  if (recorded.length > 0 && all !== true) console.log(`This is a sample of ${groups.flat().length} such cases; --all plays them all.`);
  const chosen = groups.flatMap((group) => (all === true ? group : group.slice(0, sampleSize)));
  const cases = [...new Map([...named, ...fixedCases.filter(isWanted), ...chosen].map((one) => [one.name, one])).values()];
  const unknown = prefixes.find((prefix) => !cases.some(({ name }) => name.startsWith(prefix)));
  if (unknown !== undefined) throw new Error(`no case starts with "${unknown}"; --all --list prints the names`);
  return cases;
}

/** The same order on every run. */
function shuffled(cases: readonly Case[]): readonly Case[] {
  const rank = ({ name }: Case): number => createHash('sha1').update(name).digest().readUInt32BE();
  return cases.toSorted((a, b) => rank(a) - rank(b));
}
