// What a seed from 2000 on stands for: a version that breaks `shop`, and what happens while the
// pool is stopped. Times are minutes.
import type { Happening, Spell } from '../stops/happenings.js';
import { type Picker, picker } from '../world/picker.js';
import { stopKinds, twoPools } from './stop-pools.js';
import {
  type Application,
  applicationFaults,
  applicationsOf,
  isByHand,
  type User,
  type Story,
} from './story.js';

export const firstSeedWithStop = 2000;

export const plots = [
  'a dependency fails',
  'a dependency fails before the trial',
  'the survivors are overloaded',
  'the autoscaler removes the canary',
  'a user rescues and uncordons',
  'only one replica fails',
  'a user sets the canary aside',
  'a user deletes the canary',
  'shop breaks for good',
  'shop is scaled to zero for good',
] as const;
type Plot = (typeof plots)[number];

export interface StopStory extends Story {
  readonly plot: Plot;
  readonly user: User;
  /** They follow each other while the user thinks. */
  readonly happenings: readonly Happening[];
  readonly spell: Spell;
  /** When a dependency fails before the pool has stopped. */
  readonly earlyOutageAt?: number;
  /** The only pod that the version breaks. */
  readonly onlyPod?: string;
  /** The user's fix breaks `shop` too. A good version comes 15 days later. */
  readonly isFixBad: boolean;
  /**
   * Whether hosts ask the second pool for a reboot from the start, and not only after the first
   * call.
   */
  readonly isSecondPoolEarly: boolean;
}

/** Minutes after the first call. */
export const startOfHappening = (index: number): number => 30 + 60 * index;

/** Only a lapse can end these stops. */
export const needsLapse = ({ plot }: Pick<StopStory, 'plot'>): boolean => plot.endsWith('for good');

const withShop = (story: StopStory, changes: Partial<Application>): StopStory => ({
  ...story,
  applications: story.applications.map((each) =>
    each.name === 'shop' ? { ...each, ...changes } : each,
  ),
});

const withUser = (story: StopStory, changes: Partial<User>): StopStory => ({
  ...story,
  user: { ...story.user, ...changes },
});

const beginningWith = (story: StopStory, first: Happening): StopStory => ({
  ...story,
  happenings: [first, ...story.happenings],
});

function withPlot(pick: Picker, story: StopStory): StopStory {
  const everywhere = { replicas: story.nodes, home: 0, hasBudget: false };
  const rescue = { reaction: 'follows the message', undoesAfter: 15 } as const;
  switch (story.plot) {
    case 'a dependency fails':
      return beginningWith(
        withShop(story, pick({ ...everywhere, replicas: 3 }, everywhere)),
        'an outage',
      );
    case 'a dependency fails before the trial':
      return {
        ...withShop(story, everywhere),
        earlyOutageAt: story.reboot + pick(-2, 2),
        spell: { ...story.spell, minutes: 15 },
      };
    case 'the survivors are overloaded':
      return beginningWith(withShop(story, everywhere), 'an overload of the survivors');
    case 'the autoscaler removes the canary':
      return beginningWith(story, 'the removal of the updated nodes');
    case 'a user rescues and uncordons':
      return withUser(
        withShop(story, { replicas: pick(1, 1, 2), home: 1, hasBudget: false }),
        rescue,
      );
    case 'only one replica fails':
      return {
        ...withUser(withShop(story, { ...everywhere, kind: 'StatefulSet' }), rescue),
        onlyPod: pick('shop-2', 'shop-3'),
      };
    case 'a user sets the canary aside':
      return withUser(story, { reaction: 'sets it aside for repair' });
    case 'a user deletes the canary':
      return withUser(story, { reaction: 'sets it aside as gone' });
    case 'shop breaks for good':
      return {
        ...withShop(story, everywhere),
        happenings: ['an outage'],
        spell: { ...story.spell, minutes: Infinity },
      };
    case 'shop is scaled to zero for good':
      return withUser(story, { reaction: 'scales to zero', tidiesAfter: Infinity });
  }
}

/** Any eighty seeds in a row have every plot in every kind of pool. */
export function stopStoryOf(seed: number): StopStory {
  const pick = picker(`stop/${seed}`);
  const names = Object.keys(stopKinds);
  const kind = names[seed % names.length]!;
  const plot = plots[Math.floor(seed / names.length) % plots.length]!;
  const nodes = pick(6, 7);
  const fault = pick(...applicationFaults, 'shop crashes', 'shop crashes');
  const story: StopStory = {
    kind,
    plot,
    nodes,
    fault,
    limit: pick(1, 1, 2),
    hasCanary: !isByHand({ kind }) && pick(true, true, true, false),
    reboot: pick(5, 8),
    applications: applicationsOf(pick, nodes, fault),
    doJobsCrash: pick(true, false, false),
    user: {
      isWatching: false,
      reaction: 'waits',
      ending: 'fixes',
      thinksFor: 60,
      tidiesAfter: pick(0, 20),
      neverAccepts: true,
    },
    happenings: pick(
      [],
      [],
      ['an outage'],
      ['an overload of the survivors'],
      ['the removal of an old node'],
    ),
    spell: { problem: pick('crashes', 'crashes', 'unready'), minutes: pick(8, 15, 40) },
    isFixBad: !needsLapse({ plot }) && pick(true, false, false, false),
    isSecondPoolEarly: kind === twoPools && pick(true, false, false),
  };
  // machine-controller-manager deletes the pods of a drain that a budget has blocked for two hours.
  const told = withPlot(
    pick,
    withShop(story, { home: pick(0, 1), ...(kind === 'conductor' && { hasBudget: false }) }),
  );
  return withUser(told, {
    thinksFor: Math.max(story.user.thinksFor, startOfHappening(told.happenings.length)),
  });
}

export function stopTitleOf({
  kind,
  nodes,
  limit,
  hasCanary,
  fault,
  plot,
  happenings,
  isFixBad,
}: StopStory): string {
  const pool = `${kind}, ${nodes} nodes, limit ${limit}${hasCanary ? ', canary' : ''}`;
  return [
    pool,
    `fault: ${fault}`,
    plot,
    ...happenings,
    ...(isFixBad ? ['the first fix is bad'] : []),
  ].join('; ');
}
