// Recognizes the formats of strings in the Kubernetes API, such as DNS labels and image names. The
// length limits come before the patterns, so that no pattern has to validate a huge string.

// Browsers and Node.js both have these, but this package is compiled without the types of either.
declare const atob: (encoded: string) => string;
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

/** Linux allows a path 4096 bytes, of which `/proc/sys/` takes ten. */
const maximumSysctlKeyLength = 4086;

/** Keeps huge strings from the patterns. It leaves ample room for a registry and a repository. */
const maximumImageNameLength = 1000;

/**
 * A certificate declares its length in at most two bytes, so its base64 has under 90,000 digits.
 * The remainder is room for white space.
 */
const maximumPemBlockLength = 200_000;

/** A DNS label of RFC 1123: `cpu-worker`. */
const isDnsLabel = (text: string): boolean =>
  text.length <= 63 && /^(?!-)[a-z\d-]*[a-z\d]$/.test(text);

/** The name of a pool or volume: a DNS label of at most 15 characters. */
export const isShortName = (text: string): boolean => text.length <= 15 && isDnsLabel(text);

/** A DNS name of RFC 1123: `example.com`. */
const isDnsName = (text: string): boolean =>
  text.length <= 253 && /^[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*$/.test(text);

/** The value of a label or taint; it may be empty. */
export const isLabelValue = (text: string): boolean =>
  text === '' || (text.length <= 63 && /^(?![-_.])[\w.-]*[A-Za-z\d]$/.test(text));

/** The key of a label or taint: `tier` or `example.com/tier`. */
export function isLabelKey(text: string): boolean {
  const slash = text.indexOf('/');
  const name = text.slice(slash + 1);
  if (name === '' || !isLabelValue(name)) return false;
  return slash < 0 || isDnsName(text.slice(0, slash));
}

/** Counts the bytes of a string in UTF-8, which is what the API server's limits count. */
export function byteLength(text: string): number {
  // A lone surrogate counts as half of a character of four bytes.
  const wellFormed = text.replace(/\p{Surrogate}/gu, '..');
  return new TextEncoder().encode(wellFormed).length;
}

/**
 * A kernel parameter: `net.core.somaxconn`, with `*` for any part but the last. Each part is a file
 * name below /proc/sys.
 */
export function isSysctlKey(text: string): boolean {
  if (text.length > maximumSysctlKeyLength) return false;
  const parts = text.split('.');
  return parts.every((part, index) => {
    const pattern = index < parts.length - 1 ? sysctlDirectory : sysctlFile;
    return part.length <= 255 && pattern.test(part);
  });
}

const sysctlDirectory = /^(?:\*|(?![_/])[\w/-]+)$/;
const sysctlFile = /^[\w/-]*[a-z\d]$/i;

/** A host name or an IPv6 address in brackets, then an optional port and a slash. */
const registry = /^(?:[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*|\[[a-f\d:]+\])(?::\d+)?\//i;
/** Lowercase letters and digits, separated by `.`, `/`, `_`, `__` or hyphens. */
const repository = /^[a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*$/;

/** A container image without tag or digest: `registry.example.com:5000/team/app`. */
export function isImageName(text: string): boolean {
  if (text.length > maximumImageNameLength) return false;
  const path = text.replace(registry, '');
  return path.length <= 255 && repository.test(path);
}

/**
 * Whether the first PEM block is a certificate that is as long as it declares. Its fields are not
 * decoded.
 */
export function isPemCertificate(text: string): boolean {
  const body = readCertificateBody(text);
  // The first bytes of a certificate, 30 81 or 30 82, start with `MI` in base64.
  if (body.length % 4 !== 0 || !/^MI[A-Za-z\d+/]+={0,2}$/.test(body)) return false;

  const bytes = atob(body);
  return readDeclaredLength(bytes) === bytes.length;
}

/** Returns the base64 of the first PEM block, or an empty string if that is not a certificate. */
function readCertificateBody(text: string): string {
  // Without a block, `search` returns -1. That leaves only the last character, which cannot match.
  const blockStart = text.search(/^-----BEGIN /m);
  const block = text.slice(blockStart).slice(0, maximumPemBlockLength);
  const match = /^-----BEGIN CERTIFICATE-----[ \t\r]*\n([^-]*)\n-----END CERTIFICATE-----/.exec(
    block,
  );
  return match?.[1]?.replace(/\s/g, '') ?? '';
}

/**
 * Returns how many bytes a certificate has according to its DER header, the header included. The
 * header is 30 82 followed by a length of two bytes, or 30 81 followed by a length of one.
 */
function readDeclaredLength(bytes: string): number {
  if (bytes.startsWith('\x30\x82')) return 4 + bytes.charCodeAt(2) * 256 + bytes.charCodeAt(3);
  return 3 + bytes.charCodeAt(2);
}
