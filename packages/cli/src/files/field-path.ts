// Parses the field paths that error messages use, so that a field can be looked up in its file.

/** Matches a key or index in brackets, or else a name between dots. */
const segmentPattern = /\[([^\]]*)\]|[^.[\]]+/g;

/**
 * Splits a path such as `spec.provider.workers[1].machine.type` into names and indices. A part in
 * brackets stays whole even if it has dots, as in `metadata.annotations[gardener.cloud/operation]`.
 */
export const splitFieldPath = (field: string): readonly string[] =>
  [...field.matchAll(segmentPattern)].map(([segment, inBrackets]) => inBrackets ?? segment);
