// Defines the variables that checks, hooks and the commands of a pool get. In an argument or a
// request, `$(NAME)` is replaced with the value. A script reads the value from its environment.

/** The variables of a pool's commands `upToDate`, `prepare` and `apply`. */
export const poolVariables: readonly string[] = [
  'NODE_NAME',
  'POOL',
  'TARGET',
  'KUBERNETES_VERSION',
];

/** The variables of checks and hooks. The list includes every variable that exists. */
export const checkAndHookVariables: readonly string[] = [
  ...poolVariables,
  'WHEN',
  'OUTCOME',
  'OTHERS_AWAY',
  'TEXT',
];

/** Stored pools and policies may name a variable with this prefix, and `NODE` for `NODE_NAME`. */
export const olderPrefix = 'INPLACE_';

/**
 * Returns the value of a variable, or undefined to leave the placeholder as it is. It gets the
 * variable's current name, and the name as it was written.
 */
type VariableLookup = (name: string, written: string) => string | undefined;

/** Replaces each `$(NAME)` of a known variable. A value is not searched again. */
export function replaceVariables(text: string, valueOf: VariableLookup): string {
  return text.replaceAll(/\$\((\w+)\)/g, (placeholder, written: string) => {
    const name = normalizeVariableName(written);
    if (!checkAndHookVariables.includes(name)) return placeholder;
    return valueOf(name, written) ?? placeholder;
  });
}

/** Turns an older name, such as `INPLACE_NODE`, into the current one. Other names stay the same. */
export function normalizeVariableName(written: string): string {
  const name = written.startsWith(olderPrefix) ? written.slice(olderPrefix.length) : written;
  return name === 'NODE' ? 'NODE_NAME' : name;
}

/** Builds the environment of a command, with each variable under its current and older names. */
export function withOlderNames(
  values: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  const environment = { ...values };
  const unprefixed = { NODE: values['NODE_NAME'] ?? '', ...values };
  for (const [name, value] of Object.entries(unprefixed)) environment[olderPrefix + name] = value;
  return environment;
}

/**
 * Builds the `TARGET` of Gardener's pools, such as `kubelet 1.36.2, OS 1592.4.0`. A value that does
 * not look like a version is left out. Returns undefined if both are left out.
 */
export function versionsText(kubelet: unknown, os: unknown): string | undefined {
  const parts: string[] = [];
  if (looksLikeVersion(kubelet)) parts.push(`kubelet ${withoutLeadingV(kubelet)}`);
  if (looksLikeVersion(os)) parts.push(`OS ${withoutLeadingV(os)}`);
  return parts.length > 0 ? parts.join(', ') : undefined;
}

/** Accepts up to 63 of the characters that versions have, as in `v1.34.3+k3s1`. */
const looksLikeVersion = (value: unknown): value is string =>
  typeof value === 'string' && /^\w[\w.+-]{0,62}$/.test(value);

const withoutLeadingV = (version: string): string => version.replace(/^v/, '');
