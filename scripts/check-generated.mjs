// Lets every tool that generates files compare them with what it would write now: each tool with a `check` script.
import { inRoot, readJson, workspacesIn } from './stages/root.mjs';
import { node } from './stages/stage.mjs';

const generators = workspacesIn('tools').filter((folder) => readJson(inRoot(folder, 'package.json')).scripts?.check !== undefined);

for (const folder of generators) {
  const compiled = await node([inRoot('node_modules/typescript/bin/tsc'), '-b', inRoot(folder)]);
  const code = compiled || (await node([inRoot(folder, 'dist/main.js'), '--check']));
  process.exitCode ||= code;
}
