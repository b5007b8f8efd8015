// Finds the errors in checks and hooks that the schema cannot express. No message repeats a value,
// because the value might be a secret.
import { isRecord, replaceVariables } from '@gardener-inplace/api/internal';
import { readDuration } from '@gardener-inplace/api/helpers';
import { actionKeys, isCallable } from './actions.js';
import { invalid, type PolicyError, type PolicySource, type Unchecked } from './errors.js';

type ActionKey = (typeof actionKeys)[number];

// The schema refuses longer lists anyway, so their further entries are not inspected.
const maxInspectedActions = 100;
const maxInspectedHeaders = 20;

const maxBodyCharacters = 20_000;
const maxBodyDepth = 20;
const longestTimeouts = { checks: '2m', hooks: '30m' } as const;

/** The fields that only a request has, and a command does not. */
const requestFields = ['url', 'query', 'headers', 'body', 'secret', 'secretDirectory'];

const unknownPlaceholder =
  'has an unknown placeholder; use $(NODE_NAME), $(POOL), $(TARGET) or $(KUBERNETES_VERSION)';

/** Yields the errors of all checks and hooks of a policy. */
export function* actionErrors(policy: Unchecked, source: PolicySource): Generator<PolicyError> {
  for (const key of actionKeys) {
    const list = policy[key];
    if (!Array.isArray(list)) continue;

    const actions: readonly unknown[] = list.slice(0, maxInspectedActions);
    for (const [index, action] of actions.entries()) {
      if (!isRecord(action)) continue;
      const path = `${key}[${index}]`;

      yield* nameErrors(action, path, actions.slice(0, index));
      // A policy that is in use may come from a record, which has only the names of its actions.
      if (source === 'new' && !isCallable(action)) yield invalid(path, 'needs a url or a command');
      yield* requestFieldErrors(action, path);
      yield* commandErrors(action, path);
      yield* headerErrors(action, path);
      yield* bodyErrors(action, path);
      yield* secretErrors(action, path);
      yield* timeoutErrors(action, path, key);
    }
  }
}

function* nameErrors(
  { name }: Unchecked,
  path: string,
  earlierActions: readonly unknown[],
): Generator<PolicyError> {
  const isTaken = earlierActions.some((other) => isRecord(other) && other['name'] === name);
  if (isTaken) yield invalid(`${path}.name`, 'is used twice');
}

function* requestFieldErrors(action: Unchecked, path: string): Generator<PolicyError> {
  const isCommand = action['command'] !== undefined;
  for (const field of requestFields) {
    const value = action[field];
    if (isCommand && value !== undefined) {
      yield invalid(`${path}.${field}`, 'is for requests; remove it or the command');
    }
    if (hasUnknownPlaceholder(value)) yield invalid(`${path}.${field}`, unknownPlaceholder);
  }
}

function hasUnknownPlaceholder(value: unknown): boolean {
  // The size is checked first, because `JSON.stringify` throws for a cycle.
  return isWithinSizeLimit(value) && withoutVariables(JSON.stringify(value)).includes('$(');
}

/** Removes the variables that we know from a string. Any other value gives an empty string. */
function withoutVariables(value: unknown): string {
  return typeof value === 'string' ? replaceVariables(value, () => '') : '';
}

/** A script for `sh -c` may contain `$(date)`, so only what looks like a placeholder is refused. */
const placeholderInCommand = /\$\(([A-Z_]+|[Nn]ode|[Pp]ool)\)/;

function* commandErrors({ command }: Unchecked, path: string): Generator<PolicyError> {
  if (!Array.isArray(command)) return;
  if (command.some((word) => placeholderInCommand.test(withoutVariables(word)))) {
    yield invalid(`${path}.command`, unknownPlaceholder);
  }
}

const headerName = /^[\w-]{1,100}$/;

/** Credentials do not belong in a policy, and the other headers belong to the connection. */
const reservedHeader =
  /^(?:(?:proxy-)?authorization|cookie|host|connection|upgrade|content-length|transfer-encoding|accept-encoding)$/i;

function* headerErrors({ headers }: Unchecked, path: string): Generator<PolicyError> {
  if (!isRecord(headers)) return;
  for (const header of Object.keys(headers).slice(0, maxInspectedHeaders)) {
    if (!headerName.test(header)) {
      yield invalid(`${path}.headers`, 'must have names of letters, digits and dashes');
    }
    if (reservedHeader.test(header)) {
      yield invalid(`${path}.headers`, `must not set ${header}; credentials belong in a Secret`);
    }
  }
}

function* bodyErrors({ body }: Unchecked, path: string): Generator<PolicyError> {
  if (!isWithinSizeLimit(body)) {
    yield invalid(`${path}.body`, 'must have at most 20,000 characters and 20 levels');
  }
}

function* secretErrors(
  { secret, secretDirectory }: Unchecked,
  path: string,
): Generator<PolicyError> {
  if (secret !== undefined && secretDirectory !== undefined) {
    const detail = 'is given together with secret; remove one of the two';
    yield invalid(`${path}.secretDirectory`, detail);
  }
}

function* timeoutErrors(
  { timeout }: Unchecked,
  path: string,
  key: ActionKey,
): Generator<PolicyError> {
  const milliseconds = typeof timeout === 'string' ? readDuration(timeout) : undefined;
  // The schema reports a timeout that is not a duration.
  if (milliseconds === undefined) return;

  const longest = longestTimeouts[key];
  if (milliseconds === 0 || milliseconds > readDuration(longest)!) {
    yield invalid(`${path}.timeout`, `must be more than 0s, and at most ${longest}`);
  }
}

function isWithinSizeLimit(value: unknown): boolean {
  return addSize(0, value, 0) <= maxBodyCharacters;
}

/** The quotes of a string or the brackets of an object. A number or the like counts as much. */
const delimiterCharacters = 2;

/**
 * Adds the rough number of characters that a value has as JSON to a count. A value that is nested
 * too deeply counts as `Infinity`. Counting stops beyond the limit, so it also ends for a cycle of
 * YAML aliases.
 */
function addSize(countSoFar: number, value: unknown, depth: number): number {
  if (depth > maxBodyDepth) return Infinity;
  if (typeof value === 'string') return countSoFar + value.length + delimiterCharacters;

  let count = countSoFar + delimiterCharacters;
  if (typeof value !== 'object' || value === null) return count;

  for (const [key, member] of Object.entries(value)) {
    if (count > maxBodyCharacters) break;
    count = addSize(count, key, depth + 1);
    count = addSize(count, member, depth + 1);
  }
  return count;
}
