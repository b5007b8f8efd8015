import type { Container } from '@gardener-inplace/api';
import type { Feature } from '../feature.js';
import { entriesOf, hasContainer } from './entries.js';
import { gated } from './gated.js';

const mountsWithOptions = (container: Container | null | undefined): boolean =>
  entriesOf(container?.volumeMounts).some((mount) => entriesOf(mount?.bindMountOptions).length > 0);

/**
 * Bind mounts with options such as `noexec`; which options is ignored here. Ephemeral containers
 * count, though before 1.38 adding one later asks for nothing.
 *
 * @since Kubernetes 1.37
 */
export const volumeBindMountOptions: Feature = {
  ...gated('VolumeBindMountOptions', ['mountOptions']),
  isNeededToRun: ({ spec }) => hasContainer(spec, mountsWithOptions),
};
