// Parses and compares the versions of Kubernetes components, by the rules of k8s.io/apimachinery.

/** A version of a Kubernetes component as the declared-features library reads it. */
export interface ComponentVersion {
  readonly numbers: readonly bigint[];
  /**
   * The identifiers after `-`. Empty for a release, and undefined for a version that is not
   * semantic and so cannot have a pre-release.
   */
  readonly preRelease: readonly string[] | undefined;
}

const unpaddedNumber = '(?:0|[1-9][0-9]*)';
/** Matches `1.36.2-rc.1+build`, and captures the three numbers and the pre-release. */
const semanticVersion = new RegExp(
  `^(${unpaddedNumber}\\.${unpaddedNumber}\\.${unpaddedNumber})(?:-([0-9A-Za-z.-]+))?(?:\\+[0-9A-Za-z.-]+)?$`,
);
/** Captures the two or more numbers at the start of any other version: `1.36` of `1.36-x`. */
const leadingNumbers = new RegExp(`^(${unpaddedNumber}(?:\\.[0-9]+)+)`);
const zeroPaddedNumber = /^0[0-9]+$/;
const digitsOnly = /^[0-9]+$/;

/** A node can report any string as its version, so the work of parsing it is limited. */
const maxVersionLength = 256;

/** A cache, because a cluster has few versions and inference parses one for every pod. */
const parsedVersions = new Map<string, ComponentVersion | undefined>();
const maxParsedVersions = 64;

/**
 * Reads a version: semantic where it is one, otherwise the numbers it begins with
 * (`v0.0.0-master+$Format:%H$` is 0.0.0). Undefined if there are not at least two numbers, or for a
 * string of more than 256 characters.
 *
 * This is not Gardener's reading (see `parseVersion` of the api package): missing parts,
 * pre-releases and odd suffixes count differently.
 *
 * @source k8s.io/apimachinery version.Parse
 * @internal
 */
export const readVersion = (text: string): ComponentVersion | undefined => {
  if (text.length > maxVersionLength) return undefined;
  if (!parsedVersions.has(text)) {
    if (parsedVersions.size >= maxParsedVersions) parsedVersions.clear();
    parsedVersions.set(text, parse(text));
  }
  return parsedVersions.get(text);
};

/** Reads a version that a caller has passed. Throws a TypeError if there is none. @internal */
export function requireVersion(text: unknown, option = 'version'): ComponentVersion {
  const version = typeof text === 'string' ? readVersion(text) : undefined;
  if (version !== undefined) return version;
  throw new TypeError(`"${option}" must be a Kubernetes version, such as '1.36.2'`);
}

const parse = (text: string): ComponentVersion | undefined => {
  const unprefixed = text.trim().replace(/^v/, '');
  const [, numbers, suffix] = semanticVersion.exec(unprefixed) ?? [];
  const preRelease = suffix?.split('.') ?? [];
  // Semantic versioning forbids empty identifiers, and numbers with leading zeros.
  if (
    numbers !== undefined &&
    !preRelease.some((identifier) => identifier === '' || zeroPaddedNumber.test(identifier))
  ) {
    return { numbers: parseVersionNumbers(numbers), preRelease };
  }

  const leading = leadingNumbers.exec(unprefixed)?.[1];
  return leading === undefined
    ? undefined
    : { numbers: parseVersionNumbers(leading), preRelease: undefined };
};

const parseVersionNumbers = (text: string): readonly bigint[] => text.split('.').map(BigInt);

/**
 * Whether a version is later than another. Extra parts count when they are not zero (`1.38.4` is
 * later than `1.38`), a release is later than its pre-releases, build metadata never counts.
 *
 * @internal
 */
export const isLater = (version: ComponentVersion, bound: ComponentVersion): boolean => {
  const partCount = Math.max(version.numbers.length, bound.numbers.length);
  for (let position = 0; position < partCount; position += 1) {
    const a = version.numbers[position] ?? 0n;
    const b = bound.numbers[position] ?? 0n;
    if (a !== b) return a > b;
  }

  // Pre-releases are compared only if both versions are semantic.
  if (version.preRelease === undefined || bound.preRelease === undefined) return false;
  return comparePreReleases(version.preRelease, bound.preRelease) > 0;
};

/** Compares two pre-releases. An empty list means a release, which is later than any of them. */
const comparePreReleases = (a: readonly string[], b: readonly string[]): number => {
  if (a.length === 0 || b.length === 0) return Number(a.length === 0) - Number(b.length === 0);
  const commonLength = Math.min(a.length, b.length);
  for (let position = 0; position < commonLength; position += 1) {
    const order = compareIdentifiers(a[position] ?? '', b[position] ?? '');
    if (order !== 0) return order;
  }
  return a.length - b.length;
};

/** Compares two identifiers of a pre-release: as numbers if both are, and otherwise as strings. */
const compareIdentifiers = (a: string, b: string): number => {
  if (digitsOnly.test(a) && digitsOnly.test(b)) {
    return Number(BigInt(a) > BigInt(b)) - Number(BigInt(a) < BigInt(b));
  }
  return Number(a > b) - Number(a < b);
};
