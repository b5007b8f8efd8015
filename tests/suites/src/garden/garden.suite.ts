import { test } from '@jest/globals';
import { tell } from '../checks/tell.js';
import { givenOptions } from '../command.js';
import { buildOriginals } from '../interop/programs/originals.js';
import { type GardenOptions, type GardenStory, stories } from './stories.js';

const { keep = false, seed = 1 } = givenOptions<GardenOptions>();
const limitMilliseconds = 50 * 60_000;

/** Each story has a garden of its own. */
const play = (story: GardenStory): Promise<void> =>
  tell(story.name, (given) => {
    given.report(story.title);
    return story.run({ ...given, keep, seed, originals: buildOriginals(story.programs) });
  });

for (const story of stories) test.concurrent(story.name, () => play(story), limitMilliseconds);
