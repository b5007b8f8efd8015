// What the benchmark needs to time rollouts in the modelled cluster.
export { migrates, opensOnCordon, opensWhenLeft, recoversByNode, restartsItself, workload } from './world/behaviours.js';
export { type Driver, kinds, loop } from './world/drivers.js';
export { rollOut } from './world/roll-out.js';
export { World } from './world/world.js';
