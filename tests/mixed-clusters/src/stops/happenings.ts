// Ordinary things that happen while a pool is stopped, and that no user decides.
import { scaleDown } from '../world/autoscaler.js';
import type { Calendar } from '../world/calendar.js';
import type { World } from '../world/world.js';
import type { AffectedApp, AppProblem } from './affected-app.js';
import type { StopJudge } from './judge.js';

export interface Stage {
  readonly world: World;
  readonly calendar: Calendar;
  readonly app: AffectedApp;
  readonly judge: StopJudge;
}

/** How the application fails for a reason of its own, and for how long. */
export interface Spell {
  readonly problem: AppProblem;
  readonly minutes: number;
}

export const happenings = {
  'an outage'({ world, calendar, app }: Stage, { problem, minutes }: Spell): void {
    app.outage = problem;
    calendar.add(world.minute + minutes, () => {
      app.outage = undefined;
    });
  },

  'an overload of the survivors'(
    { world, calendar, app }: Stage,
    { problem, minutes }: Spell,
  ): void {
    app.overload = problem;
    calendar.add(world.minute + minutes, () => {
      app.overload = undefined;
    });
  },

  'the removal of the updated nodes'({ world, calendar, app }: Stage): void {
    for (const name of world.names) {
      if (app.badVersions.has(world.versionOf(name))) scaleDown(world, calendar, name);
    }
  },

  'the removal of an old node'({ world, calendar }: Stage): void {
    const name = world.names.findLast((each) => world.versionOf(each) < world.target);
    if (name !== undefined) scaleDown(world, calendar, name);
  },
} as const;

export type Happening = keyof typeof happenings;

export function happen(stage: Stage, happening: Happening, spell: Spell): void {
  stage.judge.note(happening);
  happenings[happening](stage, spell);
}
