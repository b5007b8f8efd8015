/**
 * Member names and indices of a field as error messages write it:
 * `spec.provider.workers[1].machine.type`, `metadata.annotations[gardener.cloud/operation]`. A part
 * in brackets is one step, whatever it holds.
 */
export const splitFieldPath = (field: string): readonly string[] =>
  [...field.matchAll(/\[([^\]]*)\]|[^.[\]]+/g)].map((match) => match[1] ?? match[0]);
