// The table in `.ci/run`, and the names by which its stages are chosen.

/** @typedef {import('./run-stages.mjs').Stage} Stage */

/** @type {readonly Stage['needs'][]} */
const knownNeeds = ['Go', 'Chromium'];

const inBackground = /\| *in the background *$/;

/**
 * @param {string} table a stage per line: `title | minutes | needs | command`, and optionally
 *   `| in the background`. Lines that start with `#` are comments.
 * @returns {Stage[]}
 * @throws Error for a line that is not a stage, or if there is no stage
 */
export const parseStages = (table) => {
  const lines = table.split('\n').filter((line) => !/^\s*(#|$)/.test(line));
  if (lines.length === 0) throw new Error('.ci/run lists no stage');
  return lines.map((line) => {
    const [title, minutes, need, command, ...rest] = line
      .replace(inBackground, '')
      .split('|')
      .map((cell) => cell.trim());
    const needs = knownNeeds.find((known) => known === need);
    if (
      !title ||
      !command ||
      rest.length > 0 ||
      !(Number(minutes) > 0 && Number(minutes) <= 600) ||
      (need !== '' && needs === undefined)
    ) {
      throw new Error(
        `.ci/run: write "title | minutes | ${knownNeeds.join(', ')} or nothing | command", not "${line}"`,
      );
    }
    if (/["'`&;$<>*\\]/.test(command)) {
      throw new Error(
        `.ci/run: no shell reads the commands, so put this one in a script: ${command}`,
      );
    }
    return {
      title,
      minutes: Number(minutes),
      needs,
      command,
      inBackground: inBackground.test(line),
    };
  });
};

/** @param {string} title */
const nameOf = (title) => title.toLowerCase().replaceAll(' ', '-');

/** @param {readonly Stage[]} stages */
const namesOf = (stages) => stages.map(({ title }) => nameOf(title));

/** @param {readonly Stage[]} all */
export const formatUsage = (all) => `Usage: .ci/run [STAGE...]

Runs the named stages; without a name, every one:
${all.map(({ title, command }) => `  ${nameOf(title).padEnd(20)}${command}`).join('\n')}`;

/**
 * @param {readonly Stage[]} all
 * @param {readonly string[]} words titles, with spaces or with dashes
 * @returns {readonly Stage[]} in the order of the table; all if there is no word
 * @throws Error for a word that names no stage
 */
export const chooseStages = (all, words) => {
  const unknown = words.find((word) => !namesOf(all).includes(nameOf(word)));
  if (unknown !== undefined) throw new Error(`Unknown stage "${unknown}".\n\n${formatUsage(all)}`);
  return all.filter(({ title }) => words.length === 0 || words.map(nameOf).includes(nameOf(title)));
};

/**
 * What a run has not shown, and how to go on.
 * @param {readonly Stage[]} all
 * @param {readonly Stage[]} chosen
 * @param {readonly string[]} failed titles
 * @returns {string[]}
 */
export const closingNotes = (all, chosen, failed) => {
  const leftOut = all.filter((stage) => !chosen.includes(stage));
  return [
    ...(leftOut.length === 0
      ? []
      : [`This run was PARTIAL. It left out: ${namesOf(leftOut).join(' ')}`]),
    ...(failed.length === 0
      ? []
      : [`Repeat the failed stages with: .ci/run ${failed.map(nameOf).join(' ')}`]),
  ];
};
