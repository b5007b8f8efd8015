// The three fields of a Shoot for which a form offers versions, and how to read and write each.
import { withControlPlaneVersion, withImage, withPoolVersion } from '../defaulting/chosen-shoot.js';
import type { ImageVersion, KubernetesOffer } from '../model/cloud-profile.js';
import type { Pool, ShootView } from '../model/shoot.js';
import type { VersionKind } from '../rules/dependent-rules.js';

/** The field in which the choices of one list differ. */
export interface VersionField<Offer> {
  readonly kind: VersionKind;
  /** Whether the Shoot has this version already. */
  readonly has: (shoot: ShootView, offer: Offer) => boolean;
  /** Sets the version in the form's draft, which may have been given its defaults. */
  readonly write: (draft: ShootView, offer: Offer) => ShootView;
}

export const imageField = (pool: Pool): VersionField<ImageVersion> => ({
  kind: 'image',
  has: (shoot, offer) => {
    const image = shoot.poolsByName.get(pool.name)?.image;
    return image?.name === offer.image && image.version === offer.version;
  },
  write: (draft, { image, version }) => withImage(draft, poolIn(draft, pool), image, version),
});

export const poolVersionField = (pool: Pool): VersionField<KubernetesOffer> => ({
  kind: 'kubernetes',
  has: (shoot, { version }) => shoot.poolsByName.get(pool.name)?.version === version,
  write: (draft, { version }) => withPoolVersion(draft, poolIn(draft, pool), version),
});

export const controlPlaneField: VersionField<KubernetesOffer> = {
  kind: 'kubernetes',
  has: (shoot, { version }) => shoot.version === version,
  write: (draft, { version }) => withControlPlaneVersion(draft, version),
};

/** The defaults neither add nor move pools. */
const poolIn = (draft: ShootView, pool: Pool): Pool => draft.pools[pool.index] ?? pool;
