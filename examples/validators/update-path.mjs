// Finds the updates that take a pool from Kubernetes 1.35 to 1.37.
import { planUpdatePath } from '@gardener-inplace/validation';
import { cloudProfile, shootAt } from './objects.mjs';

const target = { kubernetes: '1.37.0' };
const path = planUpdatePath({
  shoot: shootAt('1.35.4'),
  pool: 'workers',
  target,
  cloudProfile,
  now: new Date(),
});
console.log(path.possible, path.steps.map(({ kubernetes }) => kubernetes).join(' '));
