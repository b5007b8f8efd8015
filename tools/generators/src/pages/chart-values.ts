import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCollection, parseDocument, stringify } from 'yaml';
import { blocks, page, prose, table } from '../markdown.js';
import { type Generated, root } from '../output.js';

const valuesFile = 'charts/gardener-inplace/values.yaml';

interface Value {
  /** Such as `webhook.certManager.enabled`. */
  readonly path: string;
  readonly description: string;
}

/** A key without a default is commented out, so a YAML parser would not find it. */
const keyLine = /^( *)(?:# )?([a-z]\w*):(?: |$)/;

/** The keys that have a comment above them. Any other key is part of its parent's default. */
function documentedValues(text: string): Value[] {
  const values: Value[] = [];
  let keys: string[] = [];
  let comments: string[] = [];
  for (const line of text.split('\n')) {
    const [, indent = '', key] = keyLine.exec(line) ?? [];
    if (key === undefined) {
      const [, comment] = /^ *# (\S.*)/.exec(line) ?? [];
      comments = comment === undefined ? [] : [...comments, comment];
      continue;
    }
    keys = [...keys.slice(0, indent.length / 2), key];
    if (comments.length > 0) values.push({ path: keys.join('.'), description: comments.join(' ') });
    comments = [];
  }
  return values;
}

function defaultText(value: unknown): string {
  if (value === undefined) return 'not set';
  const plain: unknown = isCollection(value) ? value.toJSON() : value;
  return `\`${stringify(plain, { collectionStyle: 'flow', lineWidth: 0 }).trim()}\``;
}

export function chartValues(): Generated {
  const text = readFileSync(join(root, valuesFile), 'utf8');
  const defaults = parseDocument(text);
  const values = documentedValues(text);
  const inside = (parent: Value): Value[] =>
    values.filter(({ path }) => path.startsWith(`${parent.path}.`));
  const isGroup = (value: Value): boolean => inside(value).length > 0;
  const renderRow = (value: Value): string[] => [
    `\`${value.path}\``,
    isGroup(value) ? '' : defaultText(defaults.getIn(value.path.split('.'))),
    value.description,
  ];
  const renderTable = (rows: readonly Value[]): string[] =>
    table(['Value', 'Default', 'Description'], rows.map(renderRow));
  const topLevel = values.filter(({ path }) => !path.includes('.'));
  const lines = blocks(
    ['# Chart values'],
    prose(`The Helm chart installs the controller, the admission webhook and the node agent in a cluster without Gardener. This page lists
      the values that you can set with \`--set\` or a values file. [Install with Helm](../without-gardener/install.md) has the steps, and
      [Configuration files](configuration.md) explains the keys under each \`config\`.`),
    ['## General'],
    renderTable(topLevel.filter((value) => !isGroup(value))),
    ...topLevel
      .filter(isGroup)
      .map((group) =>
        blocks([`## ${group.path}`], prose(group.description), renderTable(inside(group))),
      ),
  );
  return { outputs: [page('docs/reference/chart-values.md', valuesFile, lines)] };
}
