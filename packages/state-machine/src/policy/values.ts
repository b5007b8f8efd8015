// The kinds of values that policy keys take. tools/generate/schemas loads this file, so it imports only types.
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
  /** The JSON Schema of its canonical form. The `title` completes the error message "must be ...". */
  readonly schema: { readonly title: string; readonly [keyword: string]: unknown };
  /** The keywords that differ for editors, which must also accept what spellings.ts reads. */
  readonly spelled?: object;
}

export const weekdays = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const;

export const flag: Value = { type: 'boolean', schema: { type: 'boolean', title: 'true or false' } };

export const count = (minimum = 0, maximum?: number): Value => ({
  type: 'number',
  schema: {
    type: 'integer',
    minimum,
    maximum: maximum ?? Number.MAX_SAFE_INTEGER,
    title: maximum === undefined ? `a whole number, ${minimum} or more` : `a whole number from ${minimum} to ${maximum}`,
  },
});

export const share: Value = {
  type: 'IntOrString',
  schema: { ...count().schema, type: ['integer', 'string'], pattern: '^\\d{1,9}%$', title: 'a whole number or a percentage such as 25%' },
};

export const matching = (pattern: string, title: string): Value => ({ type: 'string', schema: { type: 'string', pattern, title } });

export const duration: Value = {
  ...matching('^(0|(\\d{1,5}(\\.\\d{1,6})?(ms|s|m|h)){1,4})$', 'a duration such as 90s, 1h30m or 2d'),
  spelled: { type: ['string', 'integer'], minimum: 0, maximum: 0, pattern: '^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$' },
};

export const oneOf = (...names: readonly string[]): Value => ({
  type: names.map((name) => `'${name}'`).join(' | '),
  schema: { enum: names, title: `one of ${names.join(', ')}` },
});

export const listOf = (maxItems: number, noun: string, item: Value): Value => ({
  type: `readonly ${item.type}[]`,
  schema: { type: 'array', maxItems, items: item.schema, title: `a list of at most ${maxItems} ${noun}` },
});

export const flagOr = ({ type, schema }: Value): Value => ({
  type: `boolean | ${type}`,
  schema: { ...schema, type: ['boolean', schema['type']], title: `true, false or ${schema.title}` },
});

/** In code, a function may stand in for the value. */
export const orComparator = ({ type, schema }: Value): Value => ({
  type: `${type} | ((a: CandidateView, b: CandidateView) => number)`,
  schema,
});

const date = '\\d{4}-\\d\\d-\\d\\d';

export const days = matching(`^${date}(/${date})?$`, 'a date such as 2026-12-24, or a range such as 2026-12-24/2027-01-01');

export const dayList: Value = {
  ...listOf(1000, 'dates', days),
  spelled: { type: ['array', 'string'], items: { ...days.schema, pattern: `^${date}(.+${date})?$` } },
};

export const timeOfDay = matching('^(([01]?\\d|2[0-3]):[0-5]\\d|24:00)$', 'a time of day such as "22:00"');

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
      items: oneOf(...weekdays).schema,
      title: 'a list of 1 to 7 days such as [Sat, Sun]',
      description: 'Days on which the window opens. Default: every day.',
    },
    start: { ...timeOfDay.schema, description: 'When the window opens.' },
    end: { ...timeOfDay.schema, description: 'When the window closes: on the next day, unless it is later than start.' },
  },
};

const { days: dayNames, start, end } = timeWindow.properties;
const spelledTime = { pattern: '^\\s*(([01]?\\d|2[0-3]):[0-5]\\d|24:00)(:00)?\\s*$' };

const spelledWindow = {
  ...timeWindow,
  type: ['string', 'object'],
  pattern: '\\d:\\d\\d.+\\d:\\d\\d',
  properties: {
    days: {
      ...dayNames,
      type: ['array', 'string'],
      maxItems: 1000,
      items: { type: 'string' },
      title: 'days such as Mon-Fri or [Sat, Sun]',
    },
    start: { ...start, ...spelledTime },
    end: { ...end, ...spelledTime },
  },
};

export const windows: Value = {
  type: "'shoot' | TimeWindow | readonly TimeWindow[]",
  schema: {
    ...timeWindow,
    type: ['string', 'object', 'array'],
    pattern: '^shoot$',
    items: timeWindow,
    minItems: 1,
    maxItems: 50,
    title: '"shoot", a window such as "Mon-Fri 22:00-04:00", an object with start and end, or a list of 1 to 50 windows',
  },
  spelled: { pattern: `^shoot$|${spelledWindow.pattern}`, properties: spelledWindow.properties, items: spelledWindow },
};
