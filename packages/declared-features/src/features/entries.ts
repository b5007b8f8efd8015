import type { Container, PodSpec } from '@gardener-inplace/api';

const none: readonly never[] = [];

/** The entries of a list, or none if the value is not a list. Null entries keep their position. */
export const entriesOf = <T>(
  list: readonly T[] | null | undefined,
): readonly (T | null | undefined)[] => (Array.isArray(list) ? list : none);

/** Whether any container, init container or ephemeral container passes the test. */
export const hasContainer = (
  spec: PodSpec | undefined,
  test: (container: Container | null | undefined) => boolean,
): boolean =>
  entriesOf(spec?.containers).some(test) ||
  entriesOf(spec?.initContainers).some(test) ||
  entriesOf(spec?.ephemeralContainers).some(test);
