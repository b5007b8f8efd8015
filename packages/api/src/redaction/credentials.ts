// Hides the values that a name, a flag or their own form shows to be credentials.

export const hidden = '[redacted]';

/** How the name of a credential ends, as in `BMC_PASSWORD`, `X-Auth-Token` or `apiKey`. */
const name = String.raw`(?:pass(?:word|wd|phrase)|secret|token|(?:api|access|account|auth|private|secret|subscription)[-_]?key|\bx-[\w-]{1,40}-key|key-data)`;
/** These are common in sentences, so they count only as a variable, a flag or a quoted key. */
const variable = String.raw`(?:${name}|credentials?|signature|(?<![a-z])(?:key|pass|pwd?|creds|auth))`;

const quoted = String.raw`"(?:[^"\\\r\n]|\\.)*"|'[^'\r\n]*'|\\"[^"\r\n]*"`;
const value = String.raw`(?!\[redacted\])(${quoted}|\S+)`;
const colon = String.raw`[ \t]{0,32}:[ \t]{0,32}`;
/** `sid="abc"`, but not the end of `"Basic YQ=="`. */
const quotedParameter = String.raw`=\\?["'](?![\s,}\]])[^"'\r\n]*["']`;
const fileName = String.raw`\S{1,200}\.(?:rpm|deb|img|iso|bin|tar|gz|conf|json|yaml)\b`;
const hasDigit = String.raw`(?=[^\s\d]{0,64}\d)`;

/** Each pattern has two groups: what marks the credential, and the credential. */
const markedCredentials = [
  // Headers, whose value has several words.
  String.raw`((?:authorization|cookie)\\?["']?(?:${colon}| => |=)\\?["']?)(?![\s\\"']*\[redacted\])((?:${quotedParameter}|[^\r\n"'])+)`,
  // Digest username="me", response="abc"
  String.raw`(response=(?<=digest .{0,500}))${value}`,
  // TOKEN=abc, --password=abc
  String.raw`(${variable}(?:=| = ))${value}`,
  // "token": "abc"
  String.raw`(${variable}\\?["']?(?:${colon}| => ))(${quoted})`,
  // ['x-auth-token', 'abc']
  String.raw`((?:${name}|authorization|cookie)\\?["'],\s{0,32})(${quoted})`,
  // --password abc
  String.raw`((?<![\w-])--?[\w-]{0,40}${variable} )(?!-|(?:is|or|must|requires) )${value}`,
  // curl -u user:abc
  String.raw`((?<!\S)(?:-u ?|--(?:proxy-)?user[ =]))(?=[^\s:]{0,64}:\S)${value}`,
  // ipmitool -P abc, but not mkdir -p /opt, ssh -p 22 or rpm -p a.rpm
  String.raw`((?<!\S)-p )(?![-/.]|\d{1,5}\b|${fileName})${value}`,
  // mysql -pabc123
  String.raw`((?<!\S)-p)${hasDigit}(\S{6,})`,
  // Bearer abc123, or: the password abc123 is wrong
  String.raw`(\b(?:bearer|basic|password|token|api key) (?:is )?["']?)(?![/[])${hasDigit}([^\s"']{6,})`,
]
  .map((pattern) => new RegExp(pattern, 'gi'))
  // ipmitool -P 12345, where the capital letter shows that the number is no port.
  .concat(/((?<!\S)-P |sshpass -p )(\d\S*)/g);

/** `password: abc` is a header or YAML, but `cannot get the token: timeout` is a sentence. */
const nameWithColon = new RegExp(String.raw`(${name}${colon})${value}`, 'gi');
const endOfPhrase = /[a-z] $/i;
const endOfPath = /\/[\w.-]*$/;
/** The words with which a cause often begins. */
export const causeWord =
  '(?:no|not|cannot|could|unable|the|permission|too|timeout|expired|invalid)';
const wholeCauseWord = new RegExp(`^${causeWord}[.,:;]?$`, 'i');
const namespacedName = /^[a-z][a-z\d-]*\/[a-z\d.-]+[,:;]?$/;
const plainWord = /^(?:[A-Za-z][a-z]{0,13}|E[A-Z]{3,12}|HTTP|GET|POST|\d{3})[.,:;]?$/;

const selfEvidentCredentials = [
  // A private key in PEM, also one whose end is missing.
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY[\s\S]*?(?:-----END [A-Z ]{1,40}-----|$)/g,
  // A JSON Web Token, such as that of a service account.
  /(?<![\w-])eyJ[\w-]{8,}\.[\w.-]+/g,
  // A bootstrap token of Kubernetes.
  /(?<![\w./-])[a-z\d]{6}\.(?=[a-z]{0,15}\d)[a-z\d]{16}(?![\w-]|\.\w)/g,
  // The tokens of GitHub, GitLab, Slack and Vault.
  /\b(?:gh[opsu]_|github_pat_|glpat-|xox[abp]-|hvs\.)[\w-]{16,}/g,
  // Node.js quotes a header that it refuses, such as a token with the line break of its file.
  /"[^"]*"(?= is an invalid header value)/g,
];

/** Each costs another pass over the text. */
const maxRepeatedCredentials = 50;
/** A shorter value could be part of any word. */
const minRepeatedLength = 6;

/** Lists the marked credentials that are distinct enough to be recognized unmarked. */
export function findCredentials(text: string): readonly string[] {
  const values = markedCredentials
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(([, , credential = '']) => credential.replace(/^\\?["']|\\?["']$/g, ''))
    .filter((each) => each.length >= minRepeatedLength)
    .filter((each) => !plainWord.test(each) && !each.startsWith('/'));
  return [...new Set(values)].slice(-maxRepeatedCredentials);
}

/** Hides the credentials that the text shows to be such, and those that are `known`. */
export function hideCredentials(text: string, known: readonly string[]): string {
  let result = text;
  for (const pattern of selfEvidentCredentials) result = result.replace(pattern, hidden);
  for (const pattern of markedCredentials) result = result.replace(pattern, `$1${hidden}`);
  result = result.replace(nameWithColon, hideUnlessSentence);
  for (const credential of known) result = result.replaceAll(credential, hidden);
  return result;
}

function hideUnlessSentence(
  match: string,
  label: string,
  word: string,
  index: number,
  text: string,
): string {
  const before = text.slice(Math.max(0, index - 64), index);
  const isSentence = endOfPhrase.test(before)
    ? continuesSentence(label, word)
    : endOfPath.test(before) && plainWord.test(word);
  return isSentence ? match : label + hidden;
}

/** A password may be a plain word, but a token is not. A Secret has a name. */
function continuesSentence(label: string, word: string): boolean {
  if (/^pass/i.test(label)) return wholeCauseWord.test(word);
  return plainWord.test(word) || (/^secret:/i.test(label) && namespacedName.test(word));
}
