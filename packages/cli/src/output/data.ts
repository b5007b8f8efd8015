// Formats data as JSON or YAML. Control characters are escaped, so that the output is safe for a
// terminal and still parses to the same value.
import { isRecord } from '@gardener-inplace/api/internal';
import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import { escapeInQuotedStrings } from './sanitize.js';
import { chunked } from './summarize.js';

export const formatJson = (data: unknown): string =>
  `${escapeInQuotedStrings(JSON.stringify(data, undefined, 2))}\n`;

/** Formats a manifest as one document of a YAML stream. */
export const formatYamlDocument = (object: object): string => `---\n${formatYaml(object)}`;

/** Formats YAML that kubectl reads back as the same value. */
export function formatYaml(data: unknown): string {
  const fields = isRecord(data)
    ? Object.entries(data).filter(([, value]) => value !== undefined)
    : [];
  if (fields.length === 0) return escapeInQuotedStrings(stringifyYaml(data));

  const yaml = fields.map(([name, value]) => formatYamlField(name, value)).join('');
  return escapeInQuotedStrings(yaml);
}

/** Writing YAML takes twenty times the memory of its result, so long lists go in chunks. */
const itemsPerChunk = 500;

function formatYamlField(name: string, value: unknown): string {
  const isLongList = Array.isArray(value) && value.length > itemsPerChunk;
  if (!isLongList) return stringifyYaml({ [name]: value });

  // Each chunk starts with a line that has the field's name. Only the first chunk keeps that line.
  return chunked(value, itemsPerChunk)
    .map((items) => stringifyYaml({ [name]: items }))
    .map((yaml, index) => (index === 0 ? yaml : withoutFirstLine(yaml)))
    .join('');
}

const withoutFirstLine = (text: string): string => text.slice(text.indexOf('\n') + 1);
