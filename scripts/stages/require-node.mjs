import { inRoot, readJson } from './root.mjs';

const oldest = readJson(inRoot('package.json')).engines.node.match(/\d+/g).map(Number);
const needed = { major: oldest[0], minor: oldest[1] };

/** Ends with one clear line on a Node that can't run the project, instead of failing somewhere inside a tool. */
export const requireNode = () => {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major > needed.major || (major === needed.major && minor >= needed.minor)) return;
  console.error(`Node ${needed.major}.${needed.minor} or newer is needed, this is ${process.version}.`);
  process.exit(1);
};
