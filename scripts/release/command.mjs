import { run } from '../stages/stage.mjs';

/** Runs a step of a release, and prints an error without its stack. */
export const asCommand = (work) =>
  Promise.resolve()
    .then(work)
    .catch((error) => {
      console.error(error.message);
      process.exitCode = 1;
    });

/** Runs a program with its output passed through, and throws if it fails. */
export const mustRun = async (program, args) => {
  const code = await run(program, args);
  if (code !== 0) {
    throw new Error(
      `\`${program} ${args[0]}\` failed with exit code ${code}. Fix the cause and run this again.`,
    );
  }
};
