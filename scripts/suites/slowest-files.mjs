// Jest prints the time of each test file that took more than five seconds.
import { stripVTControlCharacters } from 'node:util';
import { formatDuration } from '../stages/duration.mjs';

/** @typedef {{ file: string, seconds: number }} TimedFile */

const timed = /^ ?(?:PASS|FAIL) .*?(\S+) \(([\d.]+) s\)$/gm;
const mostFiles = 20;

/**
 * @param {string} output of a stage
 * @returns {TimedFile[]} each file once, although jest repeats the failed ones
 */
export const timedFiles = (output) => {
  const times = new Map(
    [...stripVTControlCharacters(output).matchAll(timed)].map(([, file = '', seconds]) => [
      file,
      Number(seconds),
    ]),
  );
  return [...times].map(([file, seconds]) => ({ file, seconds }));
};

/**
 * @param {readonly TimedFile[]} files
 * @returns {string[]} lines for a summary
 */
export const slowestFiles = (files) => {
  const slowest = [...files].sort((a, b) => b.seconds - a.seconds).slice(0, mostFiles);
  const rows = slowest.map(
    ({ file, seconds }) => `${formatDuration(seconds).padStart(12)}  ${file}`,
  );
  return rows.length === 0 ? [] : ['\n#### slowest test files', ...rows];
};
