// The runner behind `.ci/run` and `npm run verify`: every stage of a list runs, whatever happened
// to the earlier ones.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatDuration, since } from '../stages/duration.mjs';
import { runCommand } from './command.mjs';
import { lastLines, logEnds, logsHome, logsVariable } from './logs.mjs';
import { slowestFiles, timedFiles } from './slowest-files.mjs';
import { closingLine, judge } from './verdict.mjs';

/**
 * @typedef {'Go' | 'Chromium'} Program
 *
 * @typedef {object} Stage
 * @property {string} title
 * @property {string} command words separated by spaces; no shell reads them
 * @property {number} minutes a stage that takes longer has hung, and fails
 * @property {Program | undefined} [needs] a program to install first
 * @property {boolean} [inBackground] the later stages don't wait for it, and its output follows
 *   theirs
 *
 * @typedef {object} RunOptions
 * @property {boolean} maySkip whether a stage may skip checks for lack of a program that cannot be
 *   installed
 * @property {(program: Program) => Promise<string | undefined>} [provide] resolves with the reason
 *   if the program stays missing
 * @property {(text: string) => void} [write]
 * @property {AbortSignal} [signal] ends the running stage and starts no other; the run then fails
 * @property {string} [logs] a new folder for the logs of failed stages
 * @property {number} [graceSeconds]
 * @property {(failed: readonly string[]) => string[]} [notes] gets the titles of the failed stages;
 *   its lines end the summary
 *
 * @typedef {import('./verdict.mjs').Verdict & {
 *   title: string,
 *   took: string,
 *   details: string[],
 *   files: TimedFile[]
 * }} Outcome
 * @typedef {import('./slowest-files.mjs').TimedFile} TimedFile
 */

/**
 * Loaded late, because an earlier stage builds them.
 * @param {Program} program
 */
const provideProgram = async (program) => {
  if (program === 'Go') {
    const go = (
      await import('../../tests/cluster/control-plane/dist/assets/provide-go.js')
    ).provideGo(console.log);
    return go.ok ? undefined : go.reason;
  }
  const chromium = (await import('../../tests/suites/dist/browser/chromium.js')).findChromium({
    install: true,
  });
  return 'missing' in chromium ? chromium.missing : undefined;
};

const interruption = () => {
  const stopping = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(name, () => {
      console.error('\nstopping; the running stage gets a few seconds to clean up');
      stopping.abort();
    });
  }
  process.stdout.on('error', () => stopping.abort());
  return stopping.signal;
};

/** @param {Outcome} outcome */
const formatResult = ({ result, reason }) =>
  reason === undefined ? result : `${result}: ${reason}`;

/**
 * @param {Stage} stage
 * @param {Required<RunOptions>} options
 * @returns {Promise<Outcome>}
 */
const runStage = async (
  { title, command, minutes, needs },
  { maySkip, provide, write, signal, logs, graceSeconds },
) => {
  const begun = performance.now();
  const seconds = minutes * 60;
  write(`\n#### ${title} (at most ${formatDuration(seconds)}): ${command}\n`);
  const folder = join(logs, title.replaceAll(/\W+/g, '-'));
  mkdirSync(folder, { recursive: true });
  let output = '';
  /** @param {string} text */
  const onOutput = (text) => {
    output += text;
    write(text);
  };
  // If the installer throws, the stage may not skip.
  const missing =
    needs === undefined ? undefined : await provide(needs).catch((error) => onOutput(`${error}\n`));
  // Suites break their clusters on purpose, so they never get the developer's.
  const { KUBECONFIG: _, ...inherited } = process.env;
  const env = { ...inherited, [logsVariable]: folder };
  const end = await runCommand(command.split(/ +/), {
    seconds,
    graceSeconds,
    env,
    onOutput,
    signal,
  });
  const verdict = judge(end, output, { seconds, missing: (maySkip && missing) || undefined });
  /** @type {Outcome} */
  const outcome = { ...verdict, title, took: since(begun), details: [], files: timedFiles(output) };
  if (verdict.result === 'FAILED') {
    // The stage, or another of the same title, may have removed the folder.
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'output.txt'), output);
    outcome.details = [
      `\n#### logs of ${title}`,
      ...logEnds(folder),
      'end of output.txt:',
      ...lastLines(output, 30),
    ];
  } else {
    rmSync(folder, { recursive: true, force: true });
  }
  write(`#### ${title} after ${outcome.took}: ${formatResult(outcome)}\n`);
  return outcome;
};

/**
 * @param {Stage} stage
 * @param {Required<RunOptions>} options
 * @returns {() => Promise<Outcome>} prints the output so far, and then follows the stage to its end
 */
const startInBackground = (stage, options) => {
  let held = '';
  /** @type {(text: string) => void} */
  let write = (text) => {
    held += text;
  };
  options.write(`\n#### ${stage.title}: started in the background\n`);
  const ended = runStage(stage, { ...options, write: (text) => write(text) });
  return () => {
    write = options.write;
    write(held);
    return ended;
  };
};

/**
 * @param {readonly Outcome[]} outcomes
 * @param {number} begun
 * @param {readonly string[]} notes
 */
const formatSummary = (outcomes, begun, notes) => {
  const stages = { passed: 0, FAILED: 0, SKIPPED: 0 };
  const checks = { passed: 0, failed: 0, skipped: 0 };
  for (const { result, counts } of outcomes) {
    stages[result] += 1;
    checks.passed += counts.passed;
    checks.failed += counts.failed;
    checks.skipped += counts.skipped;
  }
  return [
    ...outcomes.flatMap(({ details }) => details),
    ...slowestFiles(outcomes.flatMap(({ files }) => files)),
    '\n#### summary',
    ...outcomes.map(
      (outcome) =>
        `${outcome.title.padEnd(20)}${outcome.took.padStart(12)}  ${formatResult(outcome)}`,
    ),
    `stages: ${closingLine({ passed: stages.passed, failed: stages.FAILED, skipped: stages.SKIPPED })}, in ${since(begun)}`,
    ...notes,
    closingLine(checks),
  ];
};

/**
 * Ends with the logs of the failed stages, the slowest test files, each stage's time, and the sum
 * of their closing lines.
 * @param {readonly Stage[]} stages
 * @param {RunOptions} given
 * @returns {Promise<number>} the exit code
 */
export const runStages = async (stages, given) => {
  const begun = performance.now();
  /** @type {Required<RunOptions>} */
  const options = {
    provide: provideProgram,
    write: (text) => {
      process.stdout.write(text);
    },
    logs: join(logsHome, `run-${process.pid}`),
    graceSeconds: 15,
    notes: () => [],
    ...given,
    signal: given.signal ?? interruption(),
  };
  /** @type {Omit<Outcome, 'title'>} */
  const interrupted = {
    result: 'FAILED',
    reason: 'interrupted',
    took: '',
    counts: { passed: 0, failed: 1, skipped: 0 },
    details: [],
    files: [],
  };
  /** @type {Outcome[]} */
  const outcomes = [];
  options.write(`#### plan: ${stages.map(({ title }) => title).join(', ')}\n`);
  const background = [];
  for (const stage of stages) {
    if (options.signal.aborted) outcomes.push({ ...interrupted, title: stage.title });
    else if (stage.inBackground) background.push(startInBackground(stage, options));
    else outcomes.push(await runStage(stage, options));
  }
  for (const follow of background) outcomes.push(await follow());
  const failed = outcomes.filter(({ result }) => result === 'FAILED').map(({ title }) => title);
  options.write(`${formatSummary(outcomes, begun, options.notes(failed)).join('\n')}\n`);
  if (failed.length > 0) return 1;
  rmSync(options.logs, { recursive: true, force: true });
  return 0;
};
