import type { Params } from './field-error.js';

type Words = Readonly<Record<string, string>>;

/** Messages of the rules that carry none themselves. */
export const ofRules: Words = {
  'V-EXT-01': 'must be set',
  'V-EXT-02': 'must be set, or is none of those that exist',
  'V-EXT-02b': 'cannot change while the object is being deleted',
  'V-EXT-02c': 'cannot change from {from} to {to}',
  'SHAPE-01': 'must be {expected}',
  'VOCABULARY-01': '{conflict}: {help}',
};

const longest = 120;

const shorten = (text: string): string => (text.length > longest ? `${text.slice(0, longest)}…` : text);

const showOne = (value: unknown): string => {
  if (typeof value === 'string') return shorten(value);
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : 'that';
};

/** Texts, numbers and lists of them are shown; other values have no short form. */
const show = (value: unknown): string => (Array.isArray(value) ? shorten(value.slice(0, 40).map(showOne).join(', ')) : showOne(value));

const fill = (template: string, params: Params): string =>
  template.replace(/\{([A-Za-z]+)\}/g, (_, name: string) => (Object.hasOwn(params, name) ? show(params[name]) : 'none'));

/** Words a complaint. A rule without words of its own says its sentence. */
export function describe(rule: string, params: Params, sentence: string, words = ofRules): string {
  const key = typeof params['problem'] === 'string' ? `${rule}/${params['problem']}` : rule;
  const template = Object.hasOwn(words, key) ? words[key] : undefined;
  return template === undefined ? sentence : fill(template, params);
}
