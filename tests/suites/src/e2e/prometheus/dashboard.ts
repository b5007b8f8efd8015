// The shipped dashboard without Grafana: its queries, and what they return.
import { readFile } from 'node:fs/promises';
import { inRepository } from '../chart/charts.js';
import type { Prometheus } from './prometheus.js';

interface Panel {
  readonly title: string;
  readonly targets: readonly [{ readonly expr: string }];
}

interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [time: number, value: string];
}

/** With "All" chosen for each variable. */
const queryOf = ({ targets: [{ expr }] }: Panel): string =>
  expr.replaceAll(/\$(namespace|pool)/g, '.*').replaceAll('$__rate_interval', '1m');

export async function readDashboard() {
  const text = await readFile(
    inRepository('charts/gardener-inplace/files/dashboard.generated.json'),
    'utf8',
  );
  const { panels } = JSON.parse(text) as { readonly panels: readonly Panel[] };
  return {
    queries: panels.map(queryOf),
    /** One sorted line for each series. A column is a label, or `value`. */
    async rowsOf(
      prometheus: Prometheus,
      title: string,
      columns: readonly string[],
    ): Promise<readonly string[]> {
      const panel = panels.find((each) => each.title === title);
      if (panel === undefined) throw new Error(`the dashboard has no panel "${title}"`);
      const series = (await prometheus.query(queryOf(panel))) as readonly Series[];
      return series
        .map(({ metric, value }) =>
          columns.map((name) => (name === 'value' ? value[1] : metric[name])).join(' '),
        )
        .sort();
    },
  };
}
