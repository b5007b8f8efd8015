// Defines the feature for pod certificates with ML-DSA keys.
import type { PodVolume } from '@gardener-inplace/api';
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gatedFeature } from './gated.js';

/** The fields of a projected volume that this feature reads. `PodVolume` does not type them. */
interface ProjectedVolume {
  readonly sources?: readonly { readonly podCertificate?: { readonly keyType?: string } }[];
}

const mldsaKeyTypes: ReadonlySet<unknown> = new Set(['MLDSA44', 'MLDSA65', 'MLDSA87']);

const projectsMldsaKey = (volume: PodVolume | null | undefined): boolean =>
  entriesOf((volume?.['projected'] as ProjectedVolume | undefined)?.sources).some((source) =>
    mldsaKeyTypes.has(source?.podCertificate?.keyType),
  );

/**
 * A projected pod certificate with a post-quantum key (ML-DSA), which the kubelet has to generate.
 *
 * @since Kubernetes 1.38
 */
export const podCertificateMldsa: Feature = {
  ...gatedFeature('PodCertificateMLDSA'),
  isNeededToRun: ({ spec }) => entriesOf(spec?.volumes).some(projectsMldsaKey),
};
