// Builds `gardener-inplace` and `kubectl-inplace` when npm installs this repository from a git URL.
// npm runs this script twice in its clone, and package managers also run it in a developer's
// checkout, where it does nothing.
//
// For this, the root package.json repeats the packages' third-party dependencies. It works only
// with npm, and not with --global. npm 12 warns that it has blocked this script, but the programs
// are already built by then. Every later install in that project needs --allow-git=root too.
import { closeSync, openSync, writeSync } from 'node:fs';
import { assemblePrograms, isAssembled } from './packages/root-package.mjs';
import { bundle } from './stages/bundle.mjs';
import { since } from './stages/duration.mjs';
import { requireNode } from './stages/requirements.mjs';
import { packageNames, root } from './stages/root.mjs';
import { toStderr } from './stages/stage.mjs';

/** npm hides the output of this script, so progress goes straight to the terminal. */
const progress = (step) => {
  const line = `gardener-inplace: ${step} (${since()})\n`;
  try {
    const terminal = openSync('/dev/tty', 'w');
    writeSync(terminal, `\r${line}`);
    closeSync(terminal);
  } catch {
    process.stderr.write(line);
  }
};

// npm has no documented sign of a git installation: it sets this variable for the first and clones
// into this folder.
const isGitInstall =
  process.env._PACOTE_NO_PREPARE_ !== undefined || /[\\/]_cacache[\\/]tmp[\\/]git-clone/.test(root);

if (isGitInstall && !isAssembled()) {
  // npm passes --global on to the installation in its clone, which then overwrites the folder that
  // it is installing into.
  if (process.env.npm_config_global === 'true' || process.env.npm_config_location === 'global') {
    console.error(
      'npm cannot build a git URL with --global. In a clone, run `node scripts/install.mjs --global cli`.',
    );
    process.exit(1);
  }
  // npx, unlike npm install, says nothing when this script fails.
  process.once(
    'exit',
    (code) => code === 0 || progress('the build failed; `npm install` with the same URL shows why'),
  );
  requireNode();
  const names = packageNames();
  const bundled = await bundle(toStderr, names, (name) =>
    progress(`building ${name}, ${names.indexOf(name) + 1} of ${names.length}`),
  );
  if (bundled !== 0) process.exit(bundled);
  await assemblePrograms();
  progress('built; npm is now installing it');
}
