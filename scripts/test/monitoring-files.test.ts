import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { writePublishedChart } from '../release/chart.mjs';
import { readSettings } from '../release/settings.mjs';
import { inRoot } from '../stages/root.mjs';

interface Rule {
  readonly alert: string;
  readonly annotations: { readonly description?: string; readonly runbook_url?: string };
}

const read = (path: string): string => readFileSync(inRoot(path), 'utf8');
const rulesIn = (text: string): readonly Rule[] =>
  parse(text).groups.flatMap(({ rules }: { rules: readonly Rule[] }) => rules);
const rules = rulesIn(read('examples/alerts.yaml'));

it.each(rules)(
  '$alert says what to type, and links to its heading in the manual',
  ({ alert, annotations }) => {
    expect(annotations.description).toMatch(/^ +kubectl /m);
    expect(annotations.runbook_url).toBe(`docs/monitor.md#${alert.toLowerCase()}`);
    expect(read('docs/monitor.md')).toContain(`\n### ${alert}\n`);
  },
);

it('the alerts of a published chart link to the runbooks of its commit', () => {
  const folder = mkdtempSync(join(tmpdir(), 'gardener-inplace-chart-'));
  try {
    writePublishedChart(folder, {
      ...readSettings({ GITHUB_REPOSITORY: 'example/nodes' }),
      commit: 'abc',
      digest: 'sha256:0',
    });
    const published = rulesIn(readFileSync(join(folder, 'files/alerts.generated.yaml'), 'utf8'));
    expect(published.map(({ annotations }) => annotations.runbook_url)).toEqual(
      rules.map(
        ({ annotations }) => `https://github.com/example/nodes/blob/abc/${annotations.runbook_url}`,
      ),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it('each value of the chart has a comment, which helm show values prints', () => {
  const lines = read('charts/gardener-inplace/values.yaml').split('\n');
  const isKey = (line: string): boolean => /^ *(?!requests:|limits:)\w+:/.test(line);
  expect(
    lines.filter((line, at) => isKey(line) && !lines[at - 1]?.trimStart().startsWith('#')),
  ).toEqual([]);
});
