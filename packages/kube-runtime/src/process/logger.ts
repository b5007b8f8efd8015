import { pino } from 'pino';
import { isKubeError } from '../client/error.js';
import { refuseMisspeltOptions } from './demand-options.js';

/** The structured fields of a log line. */
export type LogFields = Readonly<Record<string, unknown>>;
type Write = (fields: LogFields, message: string) => void;

/** A structured logger that takes fields, then a constant message. Compatible with pino. */
export interface Logger {
  /** For details that help with debugging. Not written at the default level. */
  readonly debug: Write;
  /** For normal operation. */
  readonly info: Write;
  /** For a problem that the program can handle. */
  readonly warn: Write;
  /** For an operation that failed. */
  readonly error: Write;
  /** For an error that ends the program. It does not exit. */
  readonly fatal: Write;
  /** A logger that adds fields to every line. */
  child(fields: LogFields): Logger;
}

/** Which lines `createLogger` writes, and where. */
export interface LoggerOptions {
  /** Lowest level that is logged. Default: `info`. */
  readonly level?: 'debug' | 'info' | 'warn' | 'error' | 'fatal' | 'silent' | undefined;
  /** Added to every line, such as `{ component: 'node-agent', version }`. */
  readonly fields?: LogFields | undefined;
  /**
   * Where lines are written. Default: standard error, synchronously, so that nothing is lost at
   * exit.
   */
  readonly destination?: { write(line: string): void } | undefined;
}

/** `key` is not redacted, because the items of a work queue are logged under that name. */
const secretNames = [
  'token',
  'password',
  'authorization',
  'Authorization',
  'kubeconfig',
  'privateKey',
  'bootstrapToken',
  'data',
  'stringData',
];
/** Down to two levels: deeper objects have no place in a log line. */
const secretPaths = secretNames.flatMap((name) => [name, `*.${name}`, `*.*.${name}`]);

/**
 * Logs a client's error with its code and reason, and any other with its stack. An error's further
 * properties are never logged.
 */
const errorFields = (error: unknown): unknown => {
  if (isKubeError(error)) {
    return { type: error.name, code: error.code, reason: error.reason, message: error.message };
  }
  if (error instanceof Error) {
    return { type: error.name, message: error.message, stack: error.stack };
  }
  return typeof error === 'string' ? { type: 'string', message: error } : { type: typeof error };
};

/**
 * Creates a logger that writes JSON lines on standard error. Fields named like credentials are
 * redacted; errors go under `err`.
 *
 * @example
 * const log = createLogger({ fields: { component: 'node-agent' } });
 * log.info({ node: 'worker-1' }, 'Node cordoned');
 */
export const createLogger = (options: LoggerOptions = {}): Logger => {
  refuseMisspeltOptions('createLogger', options, ['level', 'fields', 'destination']);
  const { level = 'info', fields = {}, destination } = options ?? {};
  return pino(
    {
      level,
      base: fields,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { err: errorFields, error: errorFields },
      redact: { paths: secretPaths, censor: '[redacted]' },
    },
    destination ?? pino.destination({ dest: 2, sync: true }),
  );
};

/** A logger that discards everything, for tests. */
export const silentLogger: Logger = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
  fatal: () => undefined,
  child: () => silentLogger,
};
