// Formats of strings in the Kubernetes API. Lengths are tested first, so that no pattern runs over a huge string.

/** A DNS label of RFC 1123: `cpu-worker`. */
export const isDnsLabel = (text: string): boolean => text.length <= 63 && /^(?!-)[a-z\d-]*[a-z\d]$/.test(text);

/** A DNS name of RFC 1123: `example.com`. */
export const isDnsName = (text: string): boolean => text.length <= 253 && /^[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*$/.test(text);

/** The value of a label or taint; it may be empty. */
export const isLabelValue = (text: string): boolean => text === '' || (text.length <= 63 && /^(?![-_.])[\w.-]*[A-Za-z\d]$/.test(text));

/** The key of a label or taint: `tier` or `example.com/tier`. */
export function isLabelKey(text: string): boolean {
  const slash = text.indexOf('/');
  return slash < text.length - 1 && isLabelValue(text.slice(slash + 1)) && (slash < 0 || isDnsName(text.slice(0, slash)));
}

/** The length in UTF-8, which is what the server's limits count. */
export function byteLength(text: string): number {
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit > 0x7f) bytes += unit > 0x7ff && (unit < 0xd800 || unit > 0xdfff) ? 2 : 1;
  }
  return bytes;
}

/** A kernel parameter: `net.core.somaxconn`, with `*` for any part but the last. Each part is a file name below /proc/sys. */
export const isSysctlKey = (text: string): boolean =>
  text.length <= 4086 &&
  text
    .split('.')
    .every(
      (part, index, { length }) => part.length <= 255 && (index < length - 1 ? /^(?:\*|(?![_/])[\w/-]+)$/ : /^[\w/-]*[a-z\d]$/i).test(part),
    );

const registry = /^(?:[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*|\[[a-f\d:]+\])(?::\d+)?\//i;
const repository = /^[a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*$/;

/** A container image without tag or digest: `registry.example.com:5000/team/app`. */
export function isImageName(text: string): boolean {
  if (text.length > 1000) return false;
  const path = text.replace(registry, '');
  return path.length <= 255 && repository.test(path);
}

const base64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Whether the first PEM block is a certificate that is as long as it declares. Its fields are not decoded. */
export function isPemCertificate(text: string): boolean {
  // The length of a certificate is read from two bytes, so a longer block can't match.
  const block = text.slice(text.search(/^-----BEGIN /m)).slice(0, 200_000);
  const body = /^-----BEGIN CERTIFICATE-----[ \t\r]*\n([^-]*)\n-----END CERTIFICATE-----/.exec(block)?.[1]?.replace(/\s/g, '') ?? '';
  if (body.length % 4 !== 0 || !/^MI[A-Za-z\d+/]+={0,2}$/.test(body)) return false;
  // The first four bytes: 30 82 and a length of two bytes, or 30 81 and a length of one.
  const head = Math.floor([0, 1, 2, 3, 4, 5].reduce((bits, index) => bits * 64 + base64.indexOf(body.charAt(index)), 0) / 16);
  const declared = head >> 16 === 0x3082 ? 4 + (head & 0xffff) : 3 + ((head >> 8) & 0xff);
  return declared === Math.floor((body.replaceAll('=', '').length * 3) / 4);
}
