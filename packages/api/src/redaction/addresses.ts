// Reduces addresses to their host. The login, the query and the path can each be a secret: a
// registry redirects to signed URLs, and a chat's webhook has its token in the path.
import { hidden } from './credentials.js';

/** A password may contain spaces and quotation marks. It begins with no space and no port. */
const login = String.raw`[^\s/:@[]{0,256}:(?!\s|\d{1,5}(?![\w@]))[^@\r\n]{0,256}@`;
/** JSON may escape the slashes. */
const address = new RegExp(
  String.raw`([a-z][a-z\d]{0,15}):(?:\\?/){2}((?:${login})?[^\s"<>]*)`,
  'gi',
);
const hostAndPort = /^(?:[\p{L}\p{N}_.-]*|\[[\da-f:.]+\])(?::\d{1,5})?$/iu;
/** These end the sentence or the quotation around an address. */
const punctuation = `'\`\\)}.,:;`;

/** Node.js quotes an address that it cannot parse, for example because it has no scheme. */
const unparsedAddress = /(Failed to parse URL from )(?![a-z]+:\/\/|\[redacted\])[^\r\n]+/g;
/** `user:password@host`, but not `image:tag@sha256:digest`. */
const loginWithoutScheme = /(?<![^\s"'(=])[\w.-]+:(?!\/\/)[^\s"']{1,256}@(?!sha\d+:)(?=[\w[])/g;
const queryWithoutScheme = /(?<=[\w/])\?[\w.%-]+=[^\s"<>]*/g;

export function reduceAddresses(text: string): string {
  return text
    .replace(unparsedAddress, `$1${hidden}`)
    .replace(address, (_, scheme: string, rest: string) => reduceAddress(scheme, rest))
    .replace(loginWithoutScheme, '')
    .replace(queryWithoutScheme, '');
}

/** Reduces an address, and keeps the punctuation after it. */
function reduceAddress(scheme: string, rest: string): string {
  // A socket, a file and an image are named by their path.
  const isImage = scheme === 'docker' && !/^[^/]*@/.test(rest);
  if (isImage || rest.startsWith('/')) return `${scheme}://${rest}`;

  let end = rest.length;
  while (end > 0 && punctuation.includes(rest.charAt(end - 1))) end -= 1;
  return `${scheme}://${findHost(rest.slice(0, end))}${rest.slice(end)}`;
}

function findHost(text: string): string {
  const [authority = ''] = text.split(/[/?#\\]/, 1);
  const host = authority.slice(authority.lastIndexOf('@') + 1);
  // In `user:12/34@host`, what looks like the host is the beginning of the login.
  const isPlainDomain = host === authority && host.includes('.');
  const mayBeLogin = text.includes('@', authority.length) && !isPlainDomain;
  return hostAndPort.test(host) && !mayBeLogin ? host : hidden;
}
