import { listed } from '@gardener-inplace/api/helpers';
import type { Timeline } from '@gardener-inplace/rollout';
import { htmlText } from '../output/html.js';
import { grouped } from '../output/summarize.js';
import { changeText, versionPhrases } from '../output/versions.js';
import { chartHtml, nodeCount } from './chart.js';
import { createScale } from './scale.js';
import { timelineStyle } from './style.js';

/**
 * Draws rollouts as one HTML page that runs no script and loads nothing. Names and reasons are
 * escaped.
 *
 * @example
 * renderTimeline(
 *   'Rollout so far',
 *   nodePools({ nodes }).map((pool) => rolloutHistory(pool, { now: new Date() })),
 * );
 */
export const renderTimeline = (title: string, timelines: readonly Timeline[]): string =>
  timelinePage(title, timelines, '');

/** The page with `appendix`, which is HTML, below the charts. */
export const timelinePage = (
  title: string,
  timelines: readonly Timeline[],
  appendix: string,
): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${htmlText(title)}</title>
<style>${timelineStyle}</style>
<main>
<h1>${htmlText(title)}</h1>
${timelines.map(poolHtml).join('\n') || '<p>No pools found.</p>'}
${appendix && `<details class="appendix"><summary>Details</summary><div tabindex="0">\n${appendix}</div></details>`}
</main>
</html>
`;

function poolHtml(timeline: Timeline, index: number): string {
  const { pool, nodes, endsAt, note } = timeline;
  const scale = createScale(timeline);
  const ids = new Map(nodes.map((node, position) => [node, `node-${index}-${position}`]));
  const failures = nodes.flatMap((node) => {
    if (node.failure === undefined) return [];
    const name =
      scale === undefined
        ? htmlText(node.name)
        : `<a href="#${ids.get(node)}">${htmlText(node.name)}</a>`;
    return [`<li>${name}: ${htmlText(node.failure)}</li>`];
  });
  const versions = versionPhrases((part) => changeText(timeline.versions?.[part])).map((phrase) =>
    phrase.replace(' -> ', ' → '),
  );
  const end =
    scale &&
    endsAt &&
    `The last node is expected back on ${scale.format(endsAt)} (${scale.timeZone}).`;
  return [
    `<section>\n<h2>Pool ${htmlText(pool)} <small>${nodeCount(nodes.length)}</small></h2>`,
    ...(versions.length === 0 ? [] : [`<p class="versions">${htmlText(versions.join('; '))}</p>`]),
    `<p>${htmlText([end, note].filter(Boolean).join(' '))}</p>`,
    failures.length === 0
      ? ''
      : `<ul class="failures" aria-label="Failures">${failures.join('')}</ul>`,
    scale === undefined
      ? noUpdatesHtml(timeline)
      : chartHtml(timeline, scale, (node) => ids.get(node) ?? ''),
    '</section>',
  ].join('\n');
}

/** Without a chart, the reasons would not be shown anywhere. */
function noUpdatesHtml({ nodes }: Timeline): string {
  const noted = nodes.filter(({ note }) => note !== undefined);
  const reasons = grouped(noted, ({ note = '' }) => note).map(
    (same) => `${listed(same.map(({ name }) => name))}: ${same[0].note}`,
  );
  return ['There are no updates to show.', ...reasons]
    .map((line) => `<p>${htmlText(line)}</p>`)
    .join('');
}
