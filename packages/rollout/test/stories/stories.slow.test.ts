import { existsSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { controlPlanes } from './control-plane.js';
import { heldNodes } from './held-nodes.js';
import { type Kind, kinds } from './kinds.js';
import { addNewGates, newGates } from './new-gates.js';
import { starts } from './starts.js';
import { stops } from './stops.js';
import { differences, expectedOf, isAffected, tell } from './story.js';
import { stuck } from './stuck.js';
import { problems } from './problems.js';

addNewGates();

const stories = [...starts, ...heldNodes, ...controlPlanes, ...problems, ...stuck, ...newGates];
const everyKind = Object.keys(kinds) as Kind[];

describe.each(stories)('$title', (story) => {
  for (const kind of everyKind.filter((each) => !isAffected(each, story.notFor))) {
    it(kind, () => {
      expect(tell(story, kind)).toEqual(expectedOf(story, kind));
    });
  }
});

it('every story ends with a complete pool, because stopping for nothing is a fault too', () => {
  const stopped = stories.filter((story) =>
    everyKind.some((kind) => !expectedOf(story, kind).at(-1)!.includes('→ done')),
  );
  expect(stopped.map(({ title }) => title)).toEqual([]);
});

it('the manual lists exactly the differences that the stories show', () => {
  const shown = stories.flatMap(({ notFor = [], steps }) =>
    steps
      .flatMap(([, usual, others = {}]) =>
        Object.keys(others).filter((name) => others[name] !== usual),
      )
      .concat(notFor),
  );
  const shownByStops = stops.flatMap(({ steps }) =>
    steps.flatMap(([, , , others = {}]) => Object.keys(others)),
  );
  const listed = Object.keys(differences).filter((name) => !differences[name]!.shownBy);
  expect(new Set([...shown, ...shownByStops])).toEqual(new Set(listed));
  expect(everyKind).toEqual(
    expect.arrayContaining(Object.values(differences).flatMap((each) => each.kinds)),
  );
});

it('a difference that no story shows names a file that exists', () => {
  const files = Object.values(differences).flatMap(({ shownBy }) => shownBy ?? []);
  const root = new URL('../../../../', import.meta.url);
  expect(files).not.toEqual([]);
  expect(files.filter((file) => !existsSync(new URL(file, root)))).toEqual([]);
});
