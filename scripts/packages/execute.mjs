import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const exec = promisify(execFile);

/**
 * Runs a program to its end; never throws.
 * @param {string} program
 * @param {string[]} args
 * @param {import('node:child_process').ExecFileOptions} options
 * @returns {Promise<{ ok: boolean, stdout: string, stderr: string }>}
 */
export const execute = async (program, args, options = {}) => {
  try {
    const { stdout, stderr } = await exec(program, args, {
      maxBuffer: 64 * 1024 * 1024,
      ...options,
      encoding: 'utf8',
    });
    return { ok: true, stdout, stderr };
  } catch (/** @type {any} */ error) {
    return { ok: false, stdout: error.stdout ?? '', stderr: error.stderr || error.message };
  }
};
