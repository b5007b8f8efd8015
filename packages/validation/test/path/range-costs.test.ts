import { expect, it } from '@jest/globals';
import fc from 'fast-check';
import { indexProfile } from '../../src/model/indexed-profile.js';
import { resolveSettings } from '../../src/model/input.js';
import { compareVersionTexts } from '../../src/model/versions.js';
import { estimateCosts } from '../../src/planning/path-costs.js';
import { createPoolWithoutShoot } from '../../src/planning/path-pools.js';
import type { Image } from '../../src/planning/path-rules.js';
import { imageOf, now, profileOf } from './gardens.js';

// Partial versions, wildcards and suffixes do not compare in the order in which they sort.
const version = fc.constantFrom(
  ...'junk * 0.0.1 0.0.5 1 1.x 1.0.0 1.1 1.1.0 1.1.0-inplace 1.1.2 1.1.5 1.2.0 2 2.0.1 3.0.0'.split(
    ' ',
  ),
);
const lifeCycle = fc.constantFrom({}, { expirationDate: '2026-12-01T00:00:00Z' });
const offers = fc.uniqueArray(fc.tuple(version, version, lifeCycle), {
  selector: ([own]) => own,
  minLength: 2,
  size: 'medium',
});

it('gives an image the same cost in a range of images as on its own', () => {
  const property = fc.property(offers, (entries) => {
    const { catalog } = indexProfile(profileOf(...entries.map((entry) => imageOf(...entry))));
    const images = entries
      .map(([own]) => ({ name: 'os', version: own }))
      .sort((a, b) => compareVersionTexts(a.version, b.version));
    const target = { kubernetes: '1.33.4', image: images[0]! };
    const pools = createPoolWithoutShoot(target, catalog, resolveSettings({ now }));
    const context = { target, catalog, now: Date.parse(now), apiServers: [] };

    /** Returns the costs as `table[to][from]`. */
    function tableOf(some: readonly Image[]): readonly (readonly number[])[] {
      const candidates = { kubernetes: [], images: some, freeAxis: undefined };
      return estimateCosts(candidates, pools, context).image.map((ranges) =>
        ranges.flatMap(({ start, end, cost }) => Array.from({ length: end - start }, () => cost)),
      );
    }

    const pairByPair = images.map((to) => images.map((from) => tableOf([from, to])[1]![0]));
    expect(tableOf(images)).toEqual(pairByPair);
  });
  fc.assert(property, { seed: 1 });
});
