// Lists the versions that a form can offer for a new Shoot.
import { versionChoices } from '@gardener-inplace/validation';
import { cloudProfile } from './objects.mjs';

const pool = {
  name: 'workers',
  minimum: 3,
  maximum: 3,
  updateStrategy: 'AutoInPlaceUpdate',
  machine: { type: 'metal.large' },
  zones: ['rack-a'],
};
const draft = {
  metadata: { name: 'new', namespace: 'garden-dev' },
  spec: {
    cloudProfile: { name: 'metal' },
    credentialsBindingName: 'metal',
    region: 'dc-west',
    kubernetes: { version: '1.36.2' },
    provider: { type: 'metal', workers: [pool] },
  },
};

const { controlPlane, images } = versionChoices(
  { operation: 'CREATE', shoot: draft, pool: 'workers', cloudProfile },
  { now: new Date(), featureGates: { InPlaceNodeUpdates: true } },
);
const offered = (choices) => choices.filter(({ allowed }) => allowed).map(({ version }) => version);
console.log(offered(controlPlane));
console.log(offered(images));
