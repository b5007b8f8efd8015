// Defines the feature for volume mounts that have `bindMountOptions`.
import type { Container } from '@gardener-inplace/api';
import type { Feature } from '../feature.js';
import { entriesOf, hasContainer } from './entries.js';
import { gatedFeature } from './gated.js';

const mountsWithOptions = (container: Container | null | undefined): boolean =>
  entriesOf(container?.volumeMounts).some((mount) => entriesOf(mount?.bindMountOptions).length > 0);

/**
 * Bind mounts with any option, such as `noexec`. Ephemeral containers count too, but before 1.38 an
 * update that adds one does not need the feature.
 *
 * @since Kubernetes 1.37
 */
export const volumeBindMountOptions: Feature = {
  ...gatedFeature('VolumeBindMountOptions', { runtimeFlags: ['mountOptions'] }),
  isNeededToRun: ({ spec }) => hasContainer(spec, mountsWithOptions),
};
