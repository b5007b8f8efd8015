import type { GardenerProgram } from '@gardener-inplace-tests/oracle/gardener-programs';
import type { Check } from '../checks/check.js';
import type { SceneContext } from '../interop/scenes/stage.js';
import { live } from './life/life.js';
import { predict } from './predictions/predictions.js';
import { releaseProfiles } from './release/release.js';

export interface GardenOptions {
  /** Leaves logs, kubeconfigs and the machines' files. */
  readonly keep: boolean;
  /** Chooses the edits and maintenances of the predictions. */
  readonly seed: number;
}

export interface GardenStory {
  readonly name: string;
  readonly title: string;
  readonly programs: readonly GardenerProgram[];
  run(context: SceneContext & GardenOptions): AsyncIterable<Check>;
}

const ofGarden: readonly GardenerProgram[] = ['gardener-apiserver', 'gardener-controller-manager'];
const ofLife: readonly GardenerProgram[] = [...ofGarden, 'seed', 'machine-controller'];

export const stories: readonly GardenStory[] = [
  {
    name: 'life-ours',
    title: "a Shoot's life under our controller, with our agents",
    programs: ofLife,
    run: (context) => live('ours', context),
  },
  {
    name: 'life-original',
    title: "the same life under machine-controller-manager, with Gardener's agents",
    programs: [...ofLife, 'machine-controller-manager', 'node-agent'],
    run: (context) => live('original', context),
  },
  {
    name: 'predictions',
    title: 'judgeShoot, impact, next and our examples, held against the server',
    programs: ofGarden,
    run: predict,
  },
  {
    name: 'release',
    title: 'cloudProfileImpact and impact, held against the release of a CloudProfile',
    programs: ofGarden,
    run: releaseProfiles,
  },
];
