// The printer columns of a CustomResourceDefinition. They follow apiextensions-apiserver,
// pkg/registry/customresource/tableconvertor.
import {
  isJsonObject,
  numberAt,
  objectsAt,
  stringAt,
  toText,
  type JsonObject,
} from '../json/json-object.js';
import { ageColumn, formatAge, type Cell, type Column, nameColumn } from './column.js';

/**
 * The columns of one version of a definition. It shows the age only if it has no columns of its
 * own.
 */
export function customColumns(version: JsonObject): readonly Column[] {
  const configured = objectsAt(version, 'additionalPrinterColumns').map((column): Column => {
    const type = stringAt(column, 'type') ?? '';
    const path = stringAt(column, 'jsonPath') ?? '';
    return {
      name: stringAt(column, 'name') ?? '',
      type,
      format: stringAt(column, 'format') ?? '',
      priority: numberAt(column, 'priority'),
      cell: (object, now) => formatCell(type, valuesAt(object, path)[0], now),
    };
  });
  return [nameColumn, ...(configured.length > 0 ? configured : [{ ...ageColumn, type: 'date' }])];
}

/** A value of another type leaves the cell empty, but anything can be shown as a string. */
function formatCell(type: string, value: unknown, now: Date): Cell {
  if (value === undefined || value === null) return null;
  if (type === 'string') return toText(value);
  if (type === 'date' && typeof value === 'string') return formatAge(value, now);
  if (type === 'integer' && typeof value === 'number') return Math.trunc(value);
  if (type === 'number' && typeof value === 'number') return value;
  return type === 'boolean' && typeof value === 'boolean' ? value : null;
}

interface Step {
  readonly pattern: RegExp;
  readonly follow: (value: unknown, ...captured: readonly string[]) => readonly unknown[];
}

const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const memberOf = (value: unknown, key: string): readonly unknown[] =>
  isJsonObject(value) && Object.hasOwn(value, key) ? [value[key]] : [];

/**
 * The part of JSONPath that columns use: `.a`, `.a\.b`, `[0]`, `[*]` and `[?(@.type=="Ready")]`.
 */
const steps: readonly Step[] = [
  {
    pattern: /^\.((?:\\.|[^.[\\])+)/,
    follow: (value, key) => memberOf(value, key.replaceAll('\\', '')),
  },
  { pattern: /^\[(-?\d+)\]/, follow: (value, index) => [itemsOf(value).at(Number(index))] },
  { pattern: /^\[\*\]/, follow: itemsOf },
  {
    pattern: /^\[\?\(@([\w.]+) *== *["']([^"']*)["']\)\]/,
    follow: (value, path, wanted) =>
      itemsOf(value).filter((item) => valuesAt(item, path)[0] === wanted),
  },
];

/** A path with any other syntax finds nothing. */
function valuesAt(value: unknown, path: string): readonly unknown[] {
  if (path === '') return [value];
  for (const { pattern, follow } of steps) {
    const [step, ...captured] = pattern.exec(path) ?? [];
    if (step !== undefined) {
      return follow(value, ...captured).flatMap((inner) =>
        valuesAt(inner, path.slice(step.length)),
      );
    }
  }
  return [];
}
