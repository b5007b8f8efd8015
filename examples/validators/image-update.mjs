// Checks an allowed change: a new version of the operating system can be installed in place.
import { judgeShoot } from '@gardener-inplace/validation';
import { cloudProfile, shootAt } from './objects.mjs';

const shoot = shootAt('1.35.4');
shoot.spec.provider.workers[0].machine.image.version = '1592.4.0';

const change = { old: shootAt('1.35.4'), shoot, cloudProfile };
const { allowed } = judgeShoot(change, { now: new Date() });
console.log(allowed ? 'allowed' : 'rejected');
