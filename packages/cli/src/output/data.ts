import { isRecord } from '@gardener-inplace/api';
import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import { escapedInQuotes } from './sanitize.js';

/** JSON that a terminal can show; parsed it is the same value. */
export const formatJson = (data: unknown): string =>
  `${escapedInQuotes(JSON.stringify(data, undefined, 2))}\n`;

/** YAML likewise, which kubectl reads back as the same value. */
export function formatYaml(data: unknown): string {
  const fields = isRecord(data)
    ? Object.entries(data).filter(([, value]) => value !== undefined)
    : [];
  return escapedInQuotes(
    fields.length === 0
      ? stringifyYaml(data)
      : fields.map(([name, value]) => formatYamlField(name, value)).join(''),
  );
}

/** Writing takes twenty times the memory of its result, so a long list is written in parts. */
function formatYamlField(name: string, value: unknown): string {
  const most = 500;
  if (!Array.isArray(value) || value.length <= most) return stringifyYaml({ [name]: value });
  return Array.from({ length: Math.ceil(value.length / most) }, (_, index) => {
    const part = stringifyYaml({ [name]: value.slice(index * most, (index + 1) * most) });
    return index === 0 ? part : part.slice(part.indexOf('\n') + 1);
  }).join('');
}

/** A manifest to apply. */
export const formatYamlDocument = (object: object): string => `---\n${formatYaml(object)}`;
