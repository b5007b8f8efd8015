// Work that cannot come back, in a year. Every frequency is an assumption.
import { planWork } from '../jobs/work.js';
import { type Calendar, day, hour, week } from '../world/calendar.js';
import { picker } from '../world/picker.js';
import type { World } from '../world/world.js';

/** Earlier seeds keep their years, because some guard against faults that they once found. */
export const firstSeedWithWork = 3000;

/** Each week has a few jobs around its new kernel. In one of four, a notebook is left for days. */
export function planYearOfWork(
  world: World,
  calendar: Calendar,
  seed: number,
  weeks: number,
): void {
  const pick = picker(`work of year ${seed}`);
  for (let start = 0; start < weeks * week; start += week) {
    for (let index = 0; index < 4; index += 1) {
      const from = start + day + (2 + 2 * index) * hour;
      const until = from + pick(1, 3, 5, 9) * hour;
      planWork(world, calendar, pick('marked Job', 'bare job'), { from, until });
    }
    if (pick(true, false, false, false)) {
      const from = start + hour;
      planWork(world, calendar, 'bare pod', { from, until: from + pick(2, 5, 10) * day });
    }
  }
}
