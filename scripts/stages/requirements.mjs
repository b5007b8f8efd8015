import { inRoot, readJson } from './root.mjs';

const oldest = readJson(inRoot('package.json')).engines.node.match(/\d+/g).map(Number);
const needed = { major: oldest[0], minor: oldest[1] };

/**
 * Ends with one clear line on a Node that can't run the project, instead of failing somewhere
 * inside a tool.
 */
export const requireNode = () => {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major > needed.major || (major === needed.major && minor >= needed.minor)) return;
  console.error(
    `Node ${needed.major}.${needed.minor} or newer is needed, this is ${process.version}.`,
  );
  process.exit(1);
};

/**
 * The build starts `npx` without a shell, and the simulated machines are shell scripts. Neither
 * works on Windows itself.
 */
export const requireUnix = () => {
  if (process.platform !== 'win32') return;
  console.error(
    'This command needs Linux or macOS. On Windows, use WSL: run `wsl --install`, then install Node.js and clone the repository there.',
  );
  process.exit(1);
};
