// Checks that the guide's webhook answers over HTTPS, and tells a NamespacedCloudProfile from a
// CloudProfile of the same name.
import assert from 'node:assert/strict';
import { post, sendReview } from './review.mjs';
import { app, profiles } from './webhook.mjs';

assert.equal(await sendReview(app.listeningOrigin), 'false spec.kubernetes.version');

const review = JSON.parse(post.body);
const shoot = review.request.oldObject;
shoot.spec.cloudProfile.kind = 'NamespacedCloudProfile';
review.request = { ...review.request, operation: 'CREATE', object: shoot, oldObject: null };

async function isAllowed() {
  const answer = await app.inject({
    ...post,
    url: '/validate/shoots',
    body: JSON.stringify(review),
  });
  return answer.json().response.allowed;
}

assert.equal(await isAllowed(), false, 'the CloudProfile of the same name must not count');

profiles.push({
  kind: 'NamespacedCloudProfile',
  metadata: { namespace: 'garden-dev', name: 'metal' },
  status: { cloudProfileSpec: profiles[0].spec },
});
assert.equal(await isAllowed(), true, 'the NamespacedCloudProfile must be found');
await app.close();
