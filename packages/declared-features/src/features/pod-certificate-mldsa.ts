import type { PodVolume } from '@gardener-inplace/api';
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gated } from './gated.js';

/** `PodVolume` leaves most sources untyped. */
interface Projected {
  readonly sources?: readonly { readonly podCertificate?: { readonly keyType?: string } }[];
}

const keyTypes: ReadonlySet<unknown> = new Set(['MLDSA44', 'MLDSA65', 'MLDSA87']);

const projectsSuchKey = (volume: PodVolume | null | undefined): boolean =>
  entriesOf((volume?.['projected'] as Projected | undefined)?.sources).some((source) =>
    keyTypes.has(source?.podCertificate?.keyType),
  );

/**
 * A projected pod certificate with a post-quantum key (ML-DSA), which the kubelet has to generate.
 *
 * @since Kubernetes 1.38
 */
export const podCertificateMldsa: Feature = {
  ...gated('PodCertificateMLDSA'),
  isNeededToRun: ({ spec }) => entriesOf(spec?.volumes).some(projectsSuchKey),
};
