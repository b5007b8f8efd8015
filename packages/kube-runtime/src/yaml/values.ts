import {
  type AliasEvent,
  type Event,
  EVENT_ID,
  getScalarValue,
  SCALAR_STYLE,
  type ScalarEvent,
} from 'js-yaml/browser';
import { isRecord } from '../record.js';
import { isStringElsewhere, plainValue } from './scalars.js';
import { errorAt, type Syntax, type YamlError } from './syntax.js';

/** How YAML is read. */
export interface YamlOptions {
  /**
   * Whether the field at a path, such as `['users', '0', 'name']`, can only be a string. There
   * `no`, `on` and `1_000` stay as they are written, and with this option so do all keys. Default:
   * they are a boolean or a number everywhere.
   */
  readonly isString?: (path: readonly string[]) => boolean;
  /**
   * Whether the last of two equal keys counts, as in kubectl. Default: false, they are an error.
   */
  readonly repeatedKeys?: boolean;
  /**
   * For a long document that is parsed in parts: pass the same anchors with each. Default: none are
   * shared.
   */
  readonly anchors?: Anchors;
}

/** The values that aliases can refer to. */
export interface Anchors {
  readonly byName: Map<string, { readonly value: unknown; readonly size: number }>;
  /** How many more characters aliases may stand for. Nested aliases grow exponentially. */
  allowance: number;
}

/** The anchors at the start of a document: none. */
export const createAnchors = (): Anchors => ({ byName: new Map(), allowance: 4_000_000 });

/**
 * How a kubeconfig is read. Tools append to it, so keys may be repeated; a context may be called
 * `no`.
 */
export const kubeconfigYaml: YamlOptions = {
  repeatedKeys: true,
  isString: (path) =>
    !['insecure-skip-tls-verify', 'disable-compression', 'provideClusterInfo', 'colors'].includes(
      path.at(-1) ?? '',
    ),
};

/** What a value counts for, beside its characters. */
const valueSize = 8;

/** Tags that ask for a type, as in `!!int "5"`. Any other tag makes a scalar a string. */
const typeChecks = new Map<string, (value: unknown) => boolean>([
  ['int', Number.isInteger],
  ['float', (value) => typeof value === 'number'],
  ['bool', (value) => typeof value === 'boolean'],
  ['null', (value) => value === null],
]);

/** Offset of what an event stands for; -1 for a value that is left out. */
export function startOf(event: Event | undefined): number {
  if (event === undefined || event.type === EVENT_ID.POP || event.type === EVENT_ID.DOCUMENT) {
    return -1;
  }
  if (event.type === EVENT_ID.ALIAS) return event.anchorStart - 1;
  if (event.type !== EVENT_ID.SCALAR) return event.start;
  return (
    event.valueStart -
    Number(event.style === SCALAR_STYLE.SINGLE_QUOTED || event.style === SCALAR_STYLE.DOUBLE_QUOTED)
  );
}

/**
 * Builds the value of one document. The library's own builder differs from kubectl in merges, tags
 * and keys.
 */
export class DocumentBuilder {
  private readonly anchors: Anchors;
  /** The keys and indexes that lead to the value that is being built. */
  private readonly path: string[] = [];
  /** The size of all values so far, in characters, with aliases expanded. */
  private size = 0;

  /** @param next Index of the next event. */
  constructor(
    private readonly syntax: Syntax,
    public next: number,
    private readonly options: YamlOptions,
  ) {
    this.anchors = options.anchors ?? createAnchors();
    if (options.anchors) this.anchors.allowance += 10 * syntax.text.length;
  }

  /** @throws YamlError */
  value(role: 'key' | 'value' = 'value'): unknown {
    const event = this.syntax.events[this.next];
    this.next += 1;
    if (event === undefined || event.type === EVENT_ID.POP || event.type === EVENT_ID.DOCUMENT) {
      return null;
    }
    if (event.type === EVENT_ID.ALIAS) return this.alias(event);
    const before = this.size;
    this.size += valueSize;
    let value: unknown;
    if (event.type === EVENT_ID.SCALAR) value = this.scalar(event, role === 'key');
    else if (event.type === EVENT_ID.MAPPING) value = this.map();
    else value = this.list();
    // Only a finished value has a name, so there are no cycles.
    if (event.anchorStart >= 0) {
      this.anchors.byName.set(this.syntax.text.slice(event.anchorStart, event.anchorEnd), {
        value,
        size: this.size - before,
      });
    }
    return value;
  }

  private error(event: Event | undefined, code: YamlError['code'], reason: string): YamlError {
    return errorAt(this.syntax.text, startOf(event), code, reason);
  }

  private alias(event: AliasEvent): unknown {
    const anchor = this.anchors.byName.get(
      this.syntax.text.slice(event.anchorStart, event.anchorEnd),
    );
    if (anchor === undefined) {
      throw this.error(
        event,
        'ALIAS',
        'an alias has no anchor before it; a string that starts with * needs quotes',
      );
    }
    this.size += anchor.size;
    this.anchors.allowance -= anchor.size;
    if (this.anchors.allowance < 0) {
      throw this.error(event, 'ALIAS', 'the aliases expand to more than 4 MB');
    }
    return anchor.value;
  }

  private scalar(event: ScalarEvent, isKey: boolean): unknown {
    const slice = getScalarValue(this.syntax.text, event);
    const text = isKey ? slice : copyString(slice);
    this.size += text.length;
    if (event.tagStart >= 0) return this.tagged(event, text);
    if (event.style !== SCALAR_STYLE.PLAIN) return text;
    const value = this.plain(event, text);
    const { isString } = this.options;
    if (isString === undefined) return value;
    const isAmbiguous = value !== text && isStringElsewhere(text);
    return isAmbiguous && (isKey || isString(this.path)) ? text : value;
  }

  private plain(event: ScalarEvent, text: string): unknown {
    const value = plainValue(text);
    if (typeof value !== 'number' || Number.isFinite(value)) return value;
    throw this.error(
      event,
      'SYNTAX',
      'infinity or NaN is not a value that a Kubernetes object can have',
    );
  }

  private tagged(event: ScalarEvent, text: string): unknown {
    const [, type = ''] =
      /^!(?:!|<tag:yaml\.org,2002:)(\w+)>?$/.exec(
        this.syntax.text.slice(event.tagStart, event.tagEnd),
      ) ?? [];
    if (type === 'binary') return Buffer.from(text, 'base64').toString();
    const fits = typeChecks.get(type);
    if (fits === undefined) return text;
    const value = this.plain(event, text);
    if (!fits(value)) throw this.error(event, 'SYNTAX', `the value is not of type ${type}`);
    return value;
  }

  /** Takes the next event if it ends a list or map. */
  private takeEnd(): boolean {
    if (this.syntax.events[this.next]?.type !== EVENT_ID.POP) return false;
    this.next += 1;
    return true;
  }

  private member(step: string): unknown {
    this.path.push(step);
    const value = this.value();
    this.path.pop();
    return value;
  }

  private list(): unknown[] {
    const list: unknown[] = [];
    while (!this.takeEnd()) list.push(this.member(String(list.length)));
    return list;
  }

  private map(): Record<string, unknown> {
    const map: Record<string, unknown> = {};
    /** Keys that only a merge has set. */
    let merged: Set<string> | undefined;
    while (!this.takeEnd()) {
      const event = this.syntax.events[this.next];
      const key = this.value('key') as string | number | boolean | object | null;
      if (typeof key === 'object') {
        throw this.error(
          event,
          'SYNTAX',
          'a key is null, a list or a map; if this is a template, render it first',
        );
      }
      if (key === '<<' && event?.type === EVENT_ID.SCALAR && event.style === SCALAR_STYLE.PLAIN) {
        merged = this.merge(event, map, merged ?? new Set());
        continue;
      }
      const name = String(key);
      const overridesMerge = merged?.delete(name) === true;
      const isRepeated = Object.hasOwn(map, name) && !overridesMerge;
      if (isRepeated && this.options.repeatedKeys !== true) {
        throw this.error(event, 'REPEATED_KEY', 'a key is given twice');
      }
      setOwn(map, name, this.member(name));
    }
    return map;
  }

  /**
   * As in kubectl, what is merged overrides what the map said before, and gives way to what it says
   * after.
   */
  private merge(event: Event, map: Record<string, unknown>, merged: Set<string>): Set<string> {
    const given = this.value();
    // Of several sources the first one wins.
    for (const source of Array.isArray(given) ? given.toReversed() : [given]) {
      if (!isRecord(source)) {
        throw this.error(event, 'SYNTAX', 'only a map, or a list of maps, can follow <<');
      }
      for (const [name, value] of Object.entries(source)) {
        if (!Object.hasOwn(map, name)) merged.add(name);
        setOwn(map, name, value);
      }
    }
    return merged;
  }
}

/** In V8, a piece of 13 characters or more keeps the whole text in memory. Joining makes a copy. */
const copyString = (piece: string): string =>
  piece.length < 13 ? piece : [piece[0], piece.slice(1)].join('');

/** Assigning to `__proto__` would change the prototype instead of adding a key. */
function setOwn(map: Record<string, unknown>, name: string, value: unknown): void {
  if (name === '__proto__') {
    Object.defineProperty(map, name, {
      value,
      writable: true,
      enumerable: true,
      configurable: true,
    });
  } else {
    map[name] = value;
  }
}
