import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { interruption } from '@gardener-inplace-tools/cluster';
import { findControlPlane, findGo } from '@gardener-inplace-tools/cluster/control-plane';
import { buildOriginals } from './programs/originals.js';
import { type Play, playScenes } from './scenes/play.js';
import { figures, programsOf, type Scene, scenes } from './scenes/scenes.js';

/** Each scene keeps about half a processor busy, and is slow to start where others are starting. */
const defaultAtOnce = Math.min(4, availableParallelism());

const usage = `usage: npm run interop -- [SCENE…] [--all] [--figures] [--list] [--build] [--keep] [--at-once N]

Plays real rollouts beside Gardener's own components, on two real API servers.
  --all        every scene, not only the default ones
  --figures    counts writes per node, ours beside machine-controller-manager's
  --list       names all scenes
  --build      only builds Gardener's programs for these scenes
  --keep       leaves logs and the machines' files where they are
  --at-once N  plays so many scenes side by side; ${defaultAtOnce} on this machine`;

let playing: Play | undefined;

/** Why nothing can be played here; undefined where a control plane is ready. */
function whyNot(): string | undefined {
  const found = findControlPlane();
  if (found.from === 'binaries') return undefined;
  if (found.from === 'nowhere') return `no control plane: ${found.reason}`;
  return found.from === 'go'
    ? 'the control plane is not built: npm run control-plane'
    : 'KUBECONFIG is set, and scenes need clusters of their own';
}

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      all: { type: 'boolean' },
      figures: { type: 'boolean' },
      list: { type: 'boolean' },
      build: { type: 'boolean' },
      keep: { type: 'boolean' },
      'at-once': { type: 'string', default: String(defaultAtOnce) },
      help: { type: 'boolean', short: 'h' },
    },
  });
  const unknown = positionals.filter((name) => !scenes.some((scene) => scene.name === name));
  if (values.help || unknown.length > 0) {
    console.log(unknown.length > 0 ? `unknown scene ${unknown.join(', ')}; --list names them` : usage);
    return unknown.length > 0 ? 1 : 0;
  }
  const atOnce = Number(values['at-once']);
  if (!Number.isInteger(atOnce) || atOnce < 1) {
    console.log(`--at-once takes a number from 1 on, not ${values['at-once']}`);
    return 1;
  }
  const names = [...positionals, ...(values.figures ? [figures.name] : [])];
  const isAsked = ({ name, isDefault }: Scene): boolean => (names.length > 0 ? names.includes(name) : values.all === true || isDefault);
  if (values.list) {
    for (const { name, title, isDefault } of scenes) console.log(`${isDefault ? '*' : ' '} ${name.padEnd(35)} ${title}`);
    return 0;
  }
  const asked = scenes.filter(isAsked);
  const unavailable = whyNot();
  const originals = unavailable ?? buildOriginals(asked.flatMap(programsOf), console.log);
  if (typeof originals === 'string') {
    const isBroken = unavailable === undefined && findGo().ok;
    console.log(`${isBroken ? 'FAIL' : 'skipped:'} ${originals}`);
    console.log(isBroken ? '0 passed, 1 failed, 0 skipped' : `0 passed, 0 failed, ${asked.length} skipped`);
    return isBroken ? 1 : 0;
  }
  if (values.build) return 0;
  const begun = performance.now();
  playing = playScenes(asked, { originals, keep: values.keep === true, atOnce: Math.min(atOnce, asked.length), print: console.log });
  const { passed, failed, skipped } = await playing.ended;
  console.log(`${asked.length} scenes in ${Math.round((performance.now() - begun) / 60_000)} min`);
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
  return failed === 0 ? 0 : 1;
}

void interruption().then(async (code) => {
  await playing?.stop();
  process.exit(code);
});
process.exitCode = await main();
