// Holds the list of fields that need a CloudProfile against the rules that read one.
import { judgeShoot, mergeCloudProfile } from '@gardener-inplace/validation';
import { expect, it } from '@jest/globals';
import { createRandom } from '../src/harness/random.js';
import { askServer } from '../src/shoots/requests.js';

const options = { now: '2027-01-01T00:00:00Z', featureGates: { InPlaceNodeUpdates: true } };
/** Scaling needs no profile, although the profile may limit the number of nodes. */
const nodeLimitRule = 'V-ADM-15';

it('no update passes without a profile if the profile refuses what it changes', () => {
  const random = createRandom(1);
  const missed: unknown[] = [];
  let passed = 0;

  for (let count = 0; count < 3000; count += 1) {
    const { request } = askServer(random);
    const { old, cloudProfile: parent, namespacedCloudProfile } = request;
    if (!old) continue;
    const cloudProfile = namespacedCloudProfile
      ? mergeCloudProfile(parent, namespacedCloudProfile)
      : parent;
    // The server would fill in these values, so they are part of the change.
    const { shoot } = judgeShoot({ old, shoot: request.shoot, cloudProfile }, options);
    if (!judgeShoot({ old, shoot }, options).allowed) continue;
    passed += 1;

    const rulesAgainst = (changed: unknown) =>
      judgeShoot({ old, shoot: changed, cloudProfile }, options).errors.map(({ rule }) => rule);
    const annotated = { ...old, metadata: { ...(old['metadata'] as object), labels: { a: 'b' } } };
    const known = [nodeLimitRule, ...rulesAgainst(annotated)];
    const rules = rulesAgainst(shoot).filter((rule) => !known.includes(rule));
    if (rules.length > 0) missed.push({ count, rules });
  }

  expect(missed).toEqual([]);
  expect(passed).toBeGreaterThan(100);
});
