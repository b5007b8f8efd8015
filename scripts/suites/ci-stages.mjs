// Reads the table in `.ci/run`.

/** @type {readonly import('./run-stages.mjs').Stage['needs'][]} */
const knownNeeds = ['Go', 'Chromium', 'upstream'];

const inBackground = /\| *in the background *$/;

/**
 * @param {string} table a stage per line: `title | minutes | needs | command`, and optionally `| in the background`. Lines that start with
 *   `#` are comments.
 * @returns {import('./run-stages.mjs').Stage[]}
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
    if (!title || !command || rest.length > 0 || !(Number(minutes) > 0 && Number(minutes) <= 600) || (need !== '' && needs === undefined))
      throw new Error(`.ci/run: write "title | minutes | ${knownNeeds.join(', ')} or nothing | command", not "${line}"`);
    if (/["'`&;$<>*\\]/.test(command)) throw new Error(`.ci/run: no shell reads the commands, so put this one in a script: ${command}`);
    return { title, minutes: Number(minutes), needs, command, inBackground: inBackground.test(line) };
  });
};
