import { join } from 'node:path';
import { marks } from '@gardener-inplace/api';
import { bundleAgent } from './bundle.js';
import { type Crash, type Ending, endings } from './crash-points.js';
import { jobDifferences } from './jobs.js';
import { resultOf } from './machine/cluster.js';
import { play, type Setup } from './play.js';
import { poolCases } from './pool-cases.js';
import { mostCommandRuns } from './rollout.js';
import { churn, type Scenario, scenarios } from './scenarios.js';
import { type SeededBug, seededBugs } from './seeded-bugs.js';
import { differences, type Outcome } from './verdict.js';

export interface Case {
  readonly name: string;
  /** Returns the problems; none if the case passed. */
  readonly run: (setup: Setup, reference: Reference) => Promise<readonly string[]>;
}

/** The uninterrupted run of a scenario. */
export type Reference = (scenario: Scenario) => Promise<Outcome>;

const reasonOf = ({ image }: Outcome): string =>
  image.node.metadata?.annotations?.[marks.updateFailedReason] ?? 'no failure';

const uninterruptedCase = (scenario: Scenario): Case => ({
  name: `${scenario.name}/uninterrupted`,
  run: async (setup, reference) => {
    const outcome = await (setup.trace === undefined ? reference(scenario) : play(setup, scenario));
    return [
      ...outcome.problems,
      ...(resultOf(outcome.image.node) === 'failed' ? [reasonOf(outcome)] : []),
    ];
  },
});

export const crashCase = (scenario: Scenario, crash: Crash): Case => ({
  name: `${scenario.name}/${crash.ending}/${crash.point}`,
  run: async (setup, reference) => {
    const expected = await reference(scenario);
    const actual = await play(setup, scenario, crash);
    const baseline = {
      uninterrupted: expected,
      setupJobs: setup.setupJobs,
      isConfigReplaced: scenario.changes.length > 1,
    };
    return [
      ...(actual.journalSizes.length === 0 ? ['the agent never reached this point'] : []),
      ...actual.problems,
      ...differences(expected, actual),
      ...jobDifferences(baseline, actual, crash.ending),
    ];
  },
});

/** The command is interrupted every time it runs. */
const commandLoopCase = (ending: Ending, code: string): Case => ({
  name: `repeated/${ending}/command`,
  run: async (setup) => {
    const scenario = { name: 'system', isOrdered: true, changes: [{ system: '1.1.0' }] };
    const outcome = await play(setup, scenario, {
      ending,
      point: 'after:command:begin:1.1.0:1',
      times: mostCommandRuns + 2,
    });
    const hasStoppedRetrying =
      outcome.commandRuns === mostCommandRuns && reasonOf(outcome).includes(code);
    return [
      ...outcome.problems,
      ...(hasStoppedRetrying
        ? []
        : [`${outcome.commandRuns} runs of the command ended with ${reasonOf(outcome)}`]),
    ];
  },
});

/** Every config but the last is interrupted and replaced. */
const journalGrowthCase = (ending: Ending): Case => ({
  name: `repeated/${ending}/journal`,
  run: async (setup, reference) => {
    const times = churn.changes.length - 1;
    const outcome = await play(setup, churn, {
      ending,
      point: 'after:run:systemctl:daemon-reload:1',
      times,
    });
    const sizes = outcome.journalSizes;
    const isSteady =
      sizes.length === times &&
      Math.max(...sizes.slice(times / 2)) <= Math.max(...sizes.slice(0, times / 2));
    const growth = isSteady
      ? []
      : [`the journal's sizes at ${times} crashes were ${sizes.join(', ')} bytes`];
    return [...outcome.problems, ...growth, ...differences(await reference(churn), outcome)];
  },
});

const seededCase = (bug: SeededBug): Case => ({
  name: `seeded/${bug.name}`,
  run: async (setup, reference) => {
    const bundle = await bundleAgent(join(setup.folder, `${bug.name}.js`), bug);
    const problems = (await caseNamed(bug.caughtBy)?.run({ ...setup, bundle }, reference)) ?? [];
    const caught = problems.find((problem) => bug.problem.test(problem));
    if (caught === undefined) return [`${bug.caughtBy} did not notice the bug`, ...problems];
    console.log(`seeded/${bug.name} was caught: ${caught}`);
    return [];
  },
});

/** Each of these once went wrong, so the sample always has them. */
const regressions = [
  // A power cut before the command started counted as a rollback.
  'system/boot-old/before:spawn:supervisor:1',
  // A second boot with a fresh /etc left the node without units.
  'system/boot-old/after:run:systemctl:restart:kubelet.service:1',
  // Mounts and temporary files stayed.
  'kubelet/kill/after:run:ctr:images:mount:kubelet:1.32.0:state/image-mount:1',
  'changed/kill/after:write:/etc/containerd/.config.toml.inplace-new:1',
  'reverted/kill/after:write:/etc/systemd/system/second.service.d/.limits.conf.inplace-new:1',
  // The health check kept expecting the units of the abandoned config.
  'reverted/boot-new/after:rename:/var/lib/gardener-node-agent/last-applied-osc.yaml:1',
  // An order for the applied config changed the stored copy of it.
  'reverted-update/kill/after:link:state/agent.lock:1',
  // A withdrawn config stayed on disk.
  'reverted/kill/after:create:state/.journal.json.inplace-new:1',
  // The retry after a late rollback left out the OS update.
  'all/boot-old/after:fsync:state:52',
];

/** The cases that do not come from a recording. */
export const fixedCases: readonly Case[] = [
  ...scenarios.map(uninterruptedCase),
  commandLoopCase('kill-unit', 'OS_UPDATE_RETRIES_EXHAUSTED'),
  commandLoopCase('boot-old', 'OS_ROLLED_BACK'),
  journalGrowthCase('kill'),
  journalGrowthCase('boot-old'),
  ...poolCases,
  ...seededBugs.map(seededCase),
  ...regressions.flatMap((name) => caseNamed(name) ?? []),
];

export function caseNamed(name: string): Case | undefined {
  const [, first, second, point] = /^([^/]+)\/([^/]+)\/((?:before|after):.+:\d+)$/.exec(name) ?? [];
  const scenario = scenarios.find((candidate) => candidate.name === first);
  const ending = endings.find((candidate) => candidate === second);
  return scenario && ending && point
    ? crashCase(scenario, { ending, point })
    : fixedCases.find((candidate) => candidate.name === name);
}
