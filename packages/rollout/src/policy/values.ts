// Defines the kinds of values that policy keys take, each with its type and its schema.
// `npm run generate` loads this file, so it imports only types.
import type { Node } from '@gardener-inplace/api';

/** A recurring period in which nodes may be updated. */
export interface TimeWindow {
  /** Days on which it opens. Default: every day. */
  readonly days?: readonly ('Mon' | 'Tue' | 'Wed' | 'Thu' | 'Fri' | 'Sat' | 'Sun')[];
  /** Time of day, such as `22:00`. */
  readonly start: string;
  /** Time of day. It is on the next day unless it is later than `start`. */
  readonly end: string;
}

/**
 * What checks and hooks share. `$(NODE_NAME)` and the other variables are replaced in the address,
 * the headers and the arguments.
 */
interface Action {
  /** Shown in reports. No other field but `when` is stored in the cluster. */
  readonly name: string;
  /** Default: `both`. */
  readonly when?: 'before' | 'after' | 'both';
  /** The address to request. Default: the key `url` of the credentials. */
  readonly url?: string;
  /** More headers of the request. Credentials belong in `secret`. Limit: 20. */
  readonly headers?: Readonly<Record<string, string>>;
  /**
   * A program and its arguments, instead of a request. It runs without a shell, and only under
   * `kubectl inplace roll`.
   */
  readonly command?: readonly string[];
  /** A Secret with the request's credentials, as `namespace/name`. */
  readonly secret?: string;
  /** A directory with one file for each key of such a Secret. */
  readonly secretDirectory?: string;
  /** Default: `10s`. Limit: `2m` for a check, `30m` for a hook. */
  readonly timeout?: string;
}

/**
 * A request or a command that acts before a node starts or after it ends. It must be safe to
 * repeat.
 */
export interface Hook extends Action {
  /**
   * Nothing waits for it. It is tried at least four times, and its failure is an Event. Default:
   * false.
   */
  readonly notification?: boolean;
  /**
   * The JSON object to send. Variables are replaced in its strings. Default: what the hook learns.
   * Limit: 20,000 characters.
   */
  readonly body?: Readonly<Record<string, unknown>>;
}

/**
 * A request, Prometheus query or command that has to pass before a node starts or after it is back.
 * It must not change anything.
 */
export interface Check extends Hook {
  /** A PromQL query whose result must be empty. `url` is then the address of Prometheus. */
  readonly query?: string;
}

/** What a candidate is compared by when slots are granted. */
export interface CandidateView {
  readonly node: Node;
  readonly zone: string;
  /** Nodes of the same zone that hold a slot. */
  readonly zoneInFlight: number;
  readonly pods: number;
}

/** A kind of value. */
export interface Value {
  /** Its type in TypeScript. */
  readonly type: string;
  /**
   * The JSON Schema of its canonical form. The `title` completes the error message "must be ...".
   */
  readonly schema: { readonly title: string; readonly [keyword: string]: unknown };
  /**
   * The keywords that differ in the schema for editors. That schema must also accept the other
   * spellings of a value, which spellings.ts reads.
   */
  readonly spelled?: object;
  /** The type that callers may pass, if it is wider than `type`. */
  readonly spelledType?: string;
}

export const weekdays = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const;

export const flag: Value = { type: 'boolean', schema: { type: 'boolean', title: 'true or false' } };

export const count = (minimum = 0, maximum?: number): Value => ({
  type: 'number',
  schema: {
    type: 'integer',
    minimum,
    maximum: maximum ?? Number.MAX_SAFE_INTEGER,
    title:
      maximum === undefined
        ? `a whole number, ${minimum} or more`
        : `a whole number from ${minimum} to ${maximum}`,
  },
});

/** A number of nodes, or a percentage of a pool. */
export const share: Value = {
  type: 'IntOrString',
  schema: {
    ...count().schema,
    type: ['integer', 'string'],
    pattern: '^\\d{1,9}%$',
    title: 'a whole number or a percentage such as 25%',
  },
};

/** Describes a string that matches a regular expression. */
export const matching = (pattern: string, title: string): Value => ({
  type: 'string',
  schema: { type: 'string', pattern, title },
});

export const duration: Value = {
  ...matching(
    '^(0|(\\d{1,5}(\\.\\d{1,6})?(ms|s|m|h)){1,4})$',
    'a duration such as 90s, 1h30m or 2d',
  ),
  spelled: {
    type: ['string', 'integer'],
    // The only duration that may be written as a number is 0.
    minimum: 0,
    maximum: 0,
    pattern: '^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$',
  },
};

export const enumValue = (...names: readonly string[]): Value => ({
  type: names.map((name) => `'${name}'`).join(' | '),
  schema: { enum: names, title: `one of ${names.join(', ')}` },
});

export const listValue = (maxItems: number, noun: string, item: Value): Value => ({
  type: `readonly ${item.type}[]`,
  schema: {
    type: 'array',
    maxItems,
    items: item.schema,
    title: `a list of at most ${maxItems} ${noun}`,
  },
});

/** Describes a map from label keys to the given kind of value. */
export const byLabel = (maxProperties: number, noun: string, { type, schema }: Value): Value => ({
  type: `Readonly<Record<string, ${type}>>`,
  schema: {
    type: 'object',
    maxProperties,
    additionalProperties: schema,
    title: `a map from at most ${maxProperties} label keys to ${noun}`,
  },
});

/** Describes a value that may also be `true` or `false`. */
export const flagOr = ({ type, schema }: Value): Value => ({
  type: `boolean | ${type}`,
  schema: { ...schema, type: ['boolean', schema['type']], title: `true, false or ${schema.title}` },
});

/** Describes a value that a caller of the library may replace with a comparator function. */
export const orComparator = ({ type, schema }: Value): Value => ({
  type: `${type} | ((a: CandidateView, b: CandidateView) => number)`,
  schema,
});

const date = '\\d{4}-\\d\\d-\\d\\d';

export const dateRange = matching(
  `^${date}(/${date})?$`,
  'a date such as 2026-12-24, or a range such as 2026-12-24/2027-01-01',
);

export const dayList: Value = {
  ...listValue(1000, 'dates', dateRange),
  spelled: {
    type: ['array', 'string'],
    items: { ...dateRange.schema, pattern: `^${date}(.+${date})?$` },
  },
};

export const timeOfDay = matching(
  '^(([01]?\\d|2[0-3]):[0-5]\\d|24:00)$',
  'a time of day such as "22:00"',
);

/** The schema of one window in its canonical form. */
const timeWindow = {
  type: 'object',
  title: 'a window such as "Mon-Fri 22:00-04:00", or an object with start and end',
  additionalProperties: false,
  required: ['start', 'end'],
  properties: {
    days: {
      type: 'array',
      minItems: 1,
      maxItems: 7,
      items: enumValue(...weekdays).schema,
      title: 'a list of 1 to 7 days such as [Sat, Sun]',
      description: 'Days on which the window opens. Default: every day.',
    },
    start: { ...timeOfDay.schema, description: 'When the window opens.' },
    end: {
      ...timeOfDay.schema,
      description: 'When the window closes: on the next day, unless it is later than `start`.',
    },
  },
};

const daysSchema = timeWindow.properties.days;
const startSchema = timeWindow.properties.start;
const endSchema = timeWindow.properties.end;
const spelledTime = { pattern: '^\\s*(([01]?\\d|2[0-3]):[0-5]\\d|24:00)(:00)?\\s*$' };

/** The schema of one window as users may write it. */
const spelledWindow = {
  ...timeWindow,
  type: ['string', 'object'],
  pattern: '\\d:\\d\\d.+\\d:\\d\\d',
  properties: {
    days: {
      ...daysSchema,
      type: ['array', 'string'],
      maxItems: 1000,
      items: { type: 'string' },
      title: 'days such as Mon-Fri or [Sat, Sun]',
    },
    start: { ...startSchema, ...spelledTime },
    end: { ...endSchema, ...spelledTime },
  },
};

/**
 * The value of `window`. One schema covers its three forms, because each keyword applies to only
 * one type: `pattern` to the string `shoot`, `properties` to one window, and `items` to a list.
 */
export const windowsValue: Value = {
  type: "'shoot' | TimeWindow | readonly TimeWindow[]",
  spelledType: 'string | TimeWindow | readonly (string | TimeWindow)[]',
  schema: {
    ...timeWindow,
    type: ['string', 'object', 'array'],
    pattern: '^shoot$',
    items: timeWindow,
    minItems: 1,
    maxItems: 50,
    title:
      '"shoot", a window such as "Mon-Fri 22:00-04:00", an object with start and end, or a list of 1 to 50 windows',
  },
  spelled: {
    pattern: `^shoot$|${spelledWindow.pattern}`,
    properties: spelledWindow.properties,
    items: spelledWindow,
  },
};
