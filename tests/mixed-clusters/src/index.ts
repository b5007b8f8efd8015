// What the benchmark needs to time rollouts in the modelled cluster.
export { clusterOf } from './stories/play.js';
export { storyOf } from './stories/story.js';
export {
  migrates,
  opensOnCordon,
  opensWhenLeft,
  recoversByNode,
  restartsItself,
  workload,
} from './world/behaviours.js';
export { type Driver, kinds, loop } from './world/drivers.js';
export { rollOut } from './world/roll-out.js';
export { World } from './world/world.js';
