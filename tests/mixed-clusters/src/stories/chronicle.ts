// What a failing story prints: each change of the nodes, of `shop` and of what the pool says.
import type { PoolStatus } from '@gardener-inplace/rollout';
import type { World } from '../world/world.js';

export interface Outcome {
  readonly breaches: readonly string[];
  readonly tested: readonly string[];
  /** Updates, failing pods, what the pool said and what the user did. */
  readonly events: readonly string[];
}

interface Judgement {
  readonly breaches: ReadonlyMap<string, string>;
  readonly tested: ReadonlySet<string>;
}

function describeShop(world: World): string {
  const pods = world.pods.filter(({ app, goneAt }) => app === 'shop' && goneAt === undefined);
  return pods
    .map(
      (pod) =>
        `${pod.node ?? 'no node'} ${pod.container?.problem ?? (world.isHealthy(pod) ? 'ready' : 'starts')}`,
    )
    .join(', ');
}

function describeNode(world: World, name: string): string {
  const states = [
    world.spared.has(name) && 'spared',
    world.isDown(name) && 'down',
    world.isCordoned(name) && 'cordoned',
  ];
  return [name, `v${world.versionOf(name)}`, ...states.filter(Boolean)].join(' ');
}

export class Chronicle {
  readonly events: string[] = [];
  /** When a node or a pod of `shop` last changed, or something was done. */
  lastChangeAt = 0;
  private readonly latest = new Map<string, string>();
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  log = (text: string): void => {
    this.events.push(`${this.world.minute}: ${text}`);
    this.lastChangeAt = this.world.minute;
  };

  observe({ blocker, needsPerson }: PoolStatus): void {
    const { world } = this;
    this.logChange('nodes', world.names.map((name) => describeNode(world, name)).join(', '));
    this.logChange('shop', describeShop(world));
    // A message may count the minutes, which changes nothing in the cluster.
    const { lastChangeAt } = this;
    this.logChange('blocker', blocker?.detail);
    this.logChange('call', needsPerson?.detail);
    this.lastChangeAt = lastChangeAt;
  }

  private logChange(subject: string, text = 'nothing'): void {
    if (text !== (this.latest.get(subject) ?? 'nothing')) this.log(`${subject}: ${text}`);
    this.latest.set(subject, text);
  }
}

export const outcomeOf = ({ breaches, tested }: Judgement, { events }: Chronicle): Outcome => ({
  breaches: [...breaches].map(([promise, detail]) => `${promise}: broken in ${detail}`),
  tested: [...tested],
  events,
});
