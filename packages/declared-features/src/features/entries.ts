// Reads the lists in a pod that has not been validated, for the predicates of features.
import type { Container, PodSpec } from '@gardener-inplace/api';

const noEntries: readonly never[] = [];

/** Returns the entries of a list, or none if the value is not a list. Null entries are kept. */
export const entriesOf = <T>(
  list: readonly T[] | null | undefined,
): readonly (T | null | undefined)[] => (Array.isArray(list) ? list : noEntries);

/** Whether any container, init container or ephemeral container passes the test. */
export const hasContainer = (
  spec: PodSpec | undefined,
  test: (container: Container | null | undefined) => boolean,
): boolean =>
  entriesOf(spec?.containers).some(test) ||
  entriesOf(spec?.initContainers).some(test) ||
  entriesOf(spec?.ephemeralContainers).some(test);
