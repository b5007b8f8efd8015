// Lists the pools that a change of a CloudProfile makes worse.
import { readFileSync } from 'node:fs';
import { cloudProfileImpact } from '@gardener-inplace/validation';
import { parse } from 'yaml';

const read = (file) => parse(readFileSync(file, 'utf8'));
const { items } = JSON.parse(readFileSync('shoots.json', 'utf8'));

const shoots = items.filter(({ kind }) => kind === 'Shoot');
if (shoots.length === 0) throw new Error('shoots.json has no Shoot. Is this a garden cluster?');

const { allowed, errors, pools, unanswered } = cloudProfileImpact(
  {
    old: read('cloudprofile.yaml'),
    cloudProfile: read('new.yaml'),
    namespacedProfiles: items.filter(({ kind }) => kind === 'NamespacedCloudProfile'),
    shoots,
  },
  { now: new Date() },
);

// `allowed` is only Gardener's verdict, and Gardener accepts a change that strands pools.
console.log(`allowed: ${allowed}, errors: ${errors.length}, unanswered: ${unanswered.length}`);
for (const { shoot, pool, before, reach, worse } of pools) {
  if (worse.length > 0) console.log(`${shoot}/${pool}: ${before.reach} -> ${reach}`);
}
