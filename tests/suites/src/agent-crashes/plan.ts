import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { interruption } from '@gardener-inplace-tests/cluster';
import { bundleAgent, bundleProbe } from './bundle.js';
import { type Case, caseNamed, crashCase, fixedCases, type Reference } from './cases.js';
import { distinct, endings } from './crash-points.js';
import { bareImage } from './machine/machine.js';
import { play, type Setup } from './play.js';
import { preparation, type Scenario, scenarios } from './scenarios.js';
import type { Outcome } from './verdict.js';

export interface Options {
  /** Names of cases, or beginnings of names. Default: every scenario. */
  readonly names?: readonly string[];
  readonly all?: boolean | undefined;
  readonly everyPoint?: boolean | undefined;
  readonly trace?: boolean | undefined;
}

/** Without --all, this many cases are played of each scenario and ending. */
const sampleSize = 6;

/** Sets up a machine and records uninterrupted runs, to find out where the agent can crash. */
export async function planCases(
  options: Options,
): Promise<{ setup: Setup; reference: Reference; cases: readonly Case[] }> {
  const setup = await prepare(temporaryFolder());
  const references = new Map<Scenario, Promise<Outcome>>();
  const reference: Reference = (scenario) => {
    const outcome = references.get(scenario) ?? play(setup, scenario);
    references.set(scenario, outcome);
    return outcome;
  };
  return { setup, reference, cases: await selectCases(options, reference) };
}

function temporaryFolder(): string {
  // Files in memory take less processor time.
  const folder = realpathSync(
    mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'agent-crashes-')),
  );
  // Agents end by themselves when their channel closes.
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  void interruption().then((code) => process.exit(code));
  return folder;
}

async function prepare(folder: string): Promise<Setup> {
  process.umask(0o022);
  const [probeFile, bundle] = await Promise.all([
    bundleProbe(join(folder, 'probe.cjs')),
    bundleAgent(join(folder, 'agent.js')),
  ]);
  const { image, jobs, problems } = await play(
    { folder, probeFile, bundle, image: bareImage, setupJobs: [] },
    preparation,
  );
  if (problems.length > 0) {
    throw new Error(['the agent did not set up a bare machine:', ...problems].join('\n    '));
  }
  return { folder, probeFile, bundle, image, setupJobs: jobs };
}

async function selectCases(
  { names = [], all, everyPoint }: Options,
  reference: Reference,
): Promise<readonly Case[]> {
  const named = names.flatMap((name) => caseNamed(name) ?? []);
  const prefixes =
    names.length === 0 ? [''] : names.filter((name) => caseNamed(name) === undefined);
  const isWanted = ({ name }: Case): boolean => prefixes.some((prefix) => name.startsWith(prefix));
  const recorded = scenarios.filter(({ name }) =>
    prefixes.some((prefix) => name.startsWith(prefix) || prefix.startsWith(`${name}/`)),
  );
  const groups: (readonly Case[])[] = [];
  for (const scenario of recorded) {
    const { possibleCrashes } = await reference(scenario);
    const different = distinct(possibleCrashes);
    console.log(
      `${scenario.name}: ${possibleCrashes.length} possible crashes leave ${different.length} different worlds`,
    );
    for (const ending of endings) {
      const crashes = (everyPoint === true ? possibleCrashes : different).filter(
        (crash) => crash.ending === ending,
      );
      groups.push(shuffled(crashes.map((crash) => crashCase(scenario, crash)).filter(isWanted)));
    }
  }
  if (recorded.length > 0 && everyPoint !== true) {
    console.log('Of crashes that leave the same world, only the first is a case.');
  }
  if (recorded.length > 0 && all !== true) {
    console.log(`This is a sample of ${groups.flat().length} such cases; --all plays them all.`);
  }
  const chosen = groups.flatMap((group) => (all === true ? group : group.slice(0, sampleSize)));
  const cases = [
    ...new Map(
      [...named, ...fixedCases.filter(isWanted), ...chosen].map((one) => [one.name, one]),
    ).values(),
  ];
  const unknown = prefixes.find((prefix) => !cases.some(({ name }) => name.startsWith(prefix)));
  if (unknown !== undefined) {
    throw new Error(`no case starts with "${unknown}"; --all --list prints the names`);
  }
  return cases;
}

/** The same order on every run. */
function shuffled(cases: readonly Case[]): readonly Case[] {
  const rank = ({ name }: Case): number => createHash('sha1').update(name).digest().readUInt32BE();
  return cases.toSorted((a, b) => rank(a) - rank(b));
}
