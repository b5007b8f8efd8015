import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import { cloudProfile, storedShoot } from '../page/objects.js';
import type { Texts } from './review-texts.js';

const { fieldOfANewerGardener: _, ...spec } = storedShoot.spec;

const old = stringifyYaml({
  ...storedShoot,
  metadata: { name: 'demo', namespace: 'garden-dev' },
  spec,
  status: undefined,
});

const example = (shoot: string): Texts => ({
  shoot,
  old,
  cloudProfile: stringifyYaml(cloudProfile),
});

/** Changes to the dashboard's Shoot, by the label of their button. */
export const shootExamples = {
  'New OS version': example(old.replaceAll('1443.8.0', '1592.4.0')),
  'Skip a Kubernetes minor': example(old.replace('1.35.4', '1.37.0')),
  'Another OS': example(old.replace('gardenlinux', 'ubuntu').replace('1443.8.0', '24.4.2')),
};
