// Assembles the timeline page, which has a section with a chart for each pool.
import { groupBy, listed } from '@gardener-inplace/api/internal';
import type { Timeline } from '@gardener-inplace/rollout';
import { htmlText } from '../output/html.js';
import { changeText, versionPhrases } from '../output/versions.js';
import { chartHtml, formatNodeCount, type TimelineNode } from './chart.js';
import { createScale, type Scale } from './scale.js';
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

/** Draws the page, with the HTML in `appendix` as a collapsed section below the charts. */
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
${poolsHtml(timelines)}
${appendixHtml(appendix)}
</main>
</html>
`;

const poolsHtml = (timelines: readonly Timeline[]): string =>
  timelines.length === 0 ? '<p>No pools found.</p>' : timelines.map(poolHtml).join('\n');

function appendixHtml(appendix: string): string {
  if (appendix === '') return '';
  return `<details class="appendix"><summary>Details</summary><div tabindex="0">\n${appendix}</div></details>`;
}

function poolHtml(timeline: Timeline, poolIndex: number): string {
  const { pool, nodes } = timeline;
  const scale = createScale(timeline);
  const ids = new Map(nodes.map((node, index) => [node, `node-${poolIndex}-${index}`]));
  const idOf = (node: TimelineNode): string => ids.get(node) ?? '';

  // A failed node links to its row, which exists only if there is a chart.
  const nameHtml = (node: TimelineNode): string =>
    scale === undefined
      ? htmlText(node.name)
      : `<a href="#${idOf(node)}">${htmlText(node.name)}</a>`;

  return [
    `<section>\n<h2>Pool ${htmlText(pool)} <small>${formatNodeCount(nodes.length)}</small></h2>`,
    ...versionParagraphs(timeline),
    summaryHtml(timeline, scale),
    failuresHtml(nodes, nameHtml),
    scale === undefined ? noUpdatesHtml(timeline) : chartHtml(timeline, scale, idOf),
    '</section>',
  ].join('\n');
}

/** Shows the versions, as in `kubelet 1.35.4 → 1.36.2`, if any are known. */
function versionParagraphs({ versions }: Timeline): readonly string[] {
  const phrases = versionPhrases((component) => changeText(versions?.[component]));
  if (phrases.length === 0) return [];

  const text = phrases.map((phrase) => phrase.replace(' -> ', ' → ')).join('; ');
  return [`<p class="versions">${htmlText(text)}</p>`];
}

function summaryHtml({ endsAt, note }: Timeline, scale: Scale | undefined): string {
  const sentences: string[] = [];
  if (scale && endsAt) {
    sentences.push(
      `The last node is expected back on ${scale.format(endsAt)} (${scale.timeZone}).`,
    );
  }
  if (note) sentences.push(note);
  return `<p>${htmlText(sentences.join(' '))}</p>`;
}

function failuresHtml(
  nodes: readonly TimelineNode[],
  nameHtml: (node: TimelineNode) => string,
): string {
  const items: string[] = [];
  for (const node of nodes) {
    if (node.failure === undefined) continue;
    items.push(`<li>${nameHtml(node)}: ${htmlText(node.failure)}</li>`);
  }
  if (items.length === 0) return '';
  return `<ul class="failures" aria-label="Failures">${items.join('')}</ul>`;
}

/** Lists the notes of the nodes. Without a chart, the page would not show them anywhere else. */
function noUpdatesHtml({ nodes }: Timeline): string {
  // `groupBy` leaves out the nodes without a note.
  const reasons = [...groupBy(nodes, ({ note }) => note)].map(([note, group]) => {
    const names = listed(group.map(({ name }) => name));
    return `${names}: ${note}`;
  });
  return ['There are no updates to show.', ...reasons]
    .map((line) => `<p>${htmlText(line)}</p>`)
    .join('');
}
