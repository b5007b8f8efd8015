import { test } from '@jest/globals';
import { tell } from '../checks/tell.js';
import { givenOptions } from '../command.js';
import type { InteropOptions } from './command.js';
import { buildOriginals } from './programs/originals.js';
import { programsOf, type Scene, scenes } from './scenes/scenes.js';
import { playOnStage } from './scenes/stage.js';

const { keep = false } = givenOptions<InteropOptions>();
const limitMilliseconds = 30 * 60_000;

/** Each scene has a landscape of its own. */
const play = (scene: Scene): Promise<void> =>
  tell(scene.name, (given) => {
    const context = { ...given, keep, originals: buildOriginals(programsOf(scene)) };
    given.report(scene.title);
    return 'run' in scene ? scene.run(context) : playOnStage(scene, context);
  });

for (const scene of scenes) test.concurrent(scene.name, () => play(scene), limitMilliseconds);
