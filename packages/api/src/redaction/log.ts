// Cleans the fields of log lines. kube-runtime's logger cannot do that itself, because that package
// imports none of ours. Besides, a library may be given any other logger.
import { redact, redactMessage } from './redact.js';

type Fields = Readonly<Record<string, unknown>>;
type Level = 'debug' | 'info' | 'warn' | 'error' | 'fatal';

interface Logger extends Readonly<Record<Level, (fields: Fields, message: string) => void>> {
  child(fields: Fields): Logger;
}

/** Returns a logger that cleans the fields of each line. Messages are constant, so they stay. */
export function redactingLogger(log: Logger): Logger {
  const writeAt = (level: Level) => (fields: Fields, message: string) =>
    log[level](redactFields(fields), message);
  return {
    debug: writeAt('debug'),
    info: writeAt('info'),
    warn: writeAt('warn'),
    error: writeAt('error'),
    fatal: writeAt('fatal'),
    child: (fields) => redactingLogger(log.child(redactFields(fields))),
  };
}

function redactFields(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [key, redactField(value)]),
  );
}

function redactField(value: unknown): unknown {
  if (typeof value === 'string') return redact(value);
  return value instanceof Error ? redactError(value) : value;
}

/** Copies an error that needs cleaning. Of its other fields, only those that classify it stay. */
function redactError(error: Error): Error {
  const message = redactMessage(error.message);
  if (message === error.message) return error;

  const { name, code, reason } = error as Error & Fields;
  const stack = error.stack?.replace(error.message, () => message);
  const copy = Object.setPrototypeOf(new Error(message), Object.getPrototypeOf(error)) as Error;
  return Object.defineProperties(copy, {
    name: { value: name },
    stack: { value: stack && redact(stack) },
    code: { value: code, enumerable: true },
    reason: { value: reason, enumerable: true },
  });
}
