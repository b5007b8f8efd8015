// Draws the chart of one pool as HTML. Each row has a label on the left, and a track on which bars
// are positioned by the time scale. style.ts defines the classes.
import { groupBy } from '@gardener-inplace/api/internal';
import type { Timeline } from '@gardener-inplace/rollout';
import { htmlText } from '../output/html.js';
import type { Scale } from './scale.js';

export type TimelineNode = Timeline['nodes'][number];
type NodePhase = TimelineNode['phases'][number];
type Interval = Pick<NodePhase, 'from' | 'to'>;

const phaseNames: Readonly<Record<NodePhase['phase'], string>> = {
  Draining: 'Draining',
  Ready: 'Waiting for the agent',
  Updating: 'Updating',
  Away: 'Draining and updating',
  Succeeded: 'Updated',
  Failed: 'Failed',
};
const bandNames = { window: 'Window', canary: 'Canary', soak: 'Soak', pause: 'Pause' } as const;

/** In a larger pool each zone starts collapsed to an overview. */
const maxExpandedNodes = 100;

/**
 * Draws the time axis, the bands such as the soak, the number of unavailable nodes against the
 * limit, and the nodes by zone.
 *
 * @param idOf returns the element ID of a node's row, to which the page can link
 */
export function chartHtml(
  timeline: Timeline,
  scale: Scale,
  idOf: (node: TimelineNode) => string,
): string {
  const zones = groupBy(sortByZoneAndStart(timeline.nodes), ({ zone }) => zone);
  const openAttribute = timeline.nodes.length <= maxExpandedNodes ? ' open' : '';
  const domain = findSharedDomain(timeline.nodes);
  const zoneSections = [...zones].map(([zone, nodes]) => {
    const rows = nodes.map((node) => nodeRow(node, idOf(node), domain, scale));
    return `<details${openAttribute}>${zoneSummary(zone, nodes, scale)}\n${rows.join('\n')}</details>`;
  });

  return [
    legend(timeline, scale),
    '<div class="chart">',
    backdrop(timeline, scale),
    axisRow(scale),
    ...bandRows(timeline, scale),
    unavailableRow(timeline, scale),
    ...zoneSections,
    '</div>',
  ].join('\n');
}

function sortByZoneAndStart(nodes: readonly TimelineNode[]): readonly TimelineNode[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  return nodes.toSorted(
    (a, b) => compare(a.zone, b.zone) || startOf(a) - startOf(b) || compare(a.name, b.name),
  );
}

/** Returns when the node's first phase begins. A node without phases sorts last. */
const startOf = ({ phases: [first] }: TimelineNode): number =>
  first === undefined ? Number.MAX_VALUE : Date.parse(first.from);

/** Matches `.compute.internal` in `ip-1.compute.internal`, and nothing in `10.0.0.1`. */
const domainSuffix = /\.[a-z].*/;

/**
 * Finds the domain that all node names end with, so that the labels can leave it out. Long labels
 * are cut at their start, which would otherwise leave only `compute.internal` of every node on AWS.
 */
function findSharedDomain(nodes: readonly TimelineNode[]): string {
  const firstName = nodes[0]?.name ?? '';
  const domain = domainSuffix.exec(firstName)?.[0] ?? '';
  return nodes.every(({ name }) => name.endsWith(domain)) ? domain : '';
}

/** Explains the colors of the phases and bands that the chart shows. */
function legend({ nodes, bands }: Timeline, scale: Scale): string {
  const usedClasses = new Set<string>([
    ...nodes.flatMap(({ phases }) => phases.map(({ phase }) => phase)),
    ...bands.filter((band) => measureBarWidth(band, scale) > 0).map(({ kind }) => kind),
  ]);
  const items = Object.entries({ ...phaseNames, ...bandNames })
    .filter(([className]) => usedClasses.has(className))
    .map(([className, name]) => `<li><i class="${className}"></i>${name}</li>`);
  return `<ul class="legend">${items.join('')}</ul>`;
}

/** Draws what lies behind all rows: the bands, the grid lines, and a line for the current time. */
function backdrop({ bands, now }: Timeline, scale: Scale): string {
  const elements = [
    ...bands.map(
      (band) => `<i class="${htmlText(band.kind)}" ${positionAttribute(band, scale)}></i>`,
    ),
    ...scale.ticks.map(({ percent }) => `<b style="left:${percent}%"></b>`),
  ];

  const nowPercent = now === undefined ? 0 : scale.percent(now);
  const isNowOnChart = nowPercent > 0 && nowPercent < 100;
  if (isNowOnChart) elements.push(`<b class="now" style="left:${nowPercent}%"></b>`);

  return `<div class="backdrop" aria-hidden="true">${elements.join('')}</div>`;
}

function axisRow({ ticks, timeZone }: Scale): string {
  const labels = ticks.map(
    ({ percent, label, date }) =>
      `<span style="left:${percent}%"><small>${date}</small>${label}</span>`,
  );
  return `<div class="row axis">${rowContent(htmlText(timeZone), labels.join(''))}</div>`;
}

/** Draws a row for each kind of band that is visible on the chart. */
function bandRows({ bands }: Timeline, scale: Scale): readonly string[] {
  const rows: string[] = [];
  for (const [kind, name] of Object.entries(bandNames)) {
    const visible = bands.filter((band) => band.kind === kind && measureBarWidth(band, scale) > 0);
    if (visible.length === 0) continue;

    const bars = visible.map((band) => {
      const title = `${name}: ${htmlText(formatPeriod(band, scale))}`;
      return `<i class="${kind}" role="img" title="${title}" ${positionAttribute(band, scale)}></i>`;
    });
    rows.push(`<div class="row band">${rowContent(name, bars.join(''))}</div>`);
  }
  return rows;
}

/** The graph is this much taller than its highest value. */
const graphHeadroom = 1.25;

/** Draws the number of unavailable nodes over time, with the limit as a dashed line. */
function unavailableRow({ nodes, limit }: Timeline, scale: Scale): string {
  const steps = countUnavailable(nodes);
  const peak = steps.reduce((highest, { count }) => Math.max(highest, count), 0);

  // The y axis of SVG points down, so the counts are negated.
  const outline = steps.map(({ time, count }) => `H${scale.percent(time)}V${-count}`);
  let paths = `<path d="M0 0${outline.join('')}"/>`;
  let caption = `peak ${peak}`;
  if (limit !== undefined) {
    paths += `<path class="limit" d="M0 ${-limit}H100"/>`;
    caption += `, limit ${htmlText(String(limit))}`;
  }

  const height = Math.max(peak, limit ?? 0, 1) * graphHeadroom;
  const label = `Unavailable nodes<small>${caption}</small>`;
  return `<div class="row unavailable">${rowContent(label, svg(-height, height, paths))}</div>`;
}

/** From `time` on, `count` nodes are unavailable. */
interface CountStep {
  readonly time: number;
  readonly count: number;
}

/** Lists each change in the number of unavailable nodes, in the order of time. */
function countUnavailable(nodes: readonly TimelineNode[]): readonly CountStep[] {
  // Changes at the same moment are summed, so that a slot that is handed over does not count twice.
  const changes = new Map<number, number>();
  const addChange = (time: number, change: number): void => {
    changes.set(time, (changes.get(time) ?? 0) + change);
  };
  for (const { from, to } of nodes.flatMap(({ phases }) => phases)) {
    addChange(Date.parse(from), 1);
    addChange(Date.parse(to), -1);
  }

  const steps: CountStep[] = [];
  let count = 0;
  for (const [time, change] of [...changes].sort(([a], [b]) => a - b)) {
    count += change;
    if (change !== 0) steps.push({ time, count });
  }
  return steps;
}

/** Draws a zone's heading. While the zone is collapsed, it shows a thin line for each node. */
function zoneSummary(zone: string, nodes: readonly TimelineNode[], scale: Scale): string {
  const label = `${htmlText(zone || 'No zone')} <small>${formatNodeCount(nodes.length)}</small>`;
  const paths = Object.keys(phaseNames).map((phase) => overviewPath(phase, nodes, scale));
  return `<summary class="row">${rowContent(label, svg(0, nodes.length, paths.join('')))}</summary>`;
}

/** Draws one phase of all nodes as a single SVG path, in which each node is one unit high. */
function overviewPath(phase: string, nodes: readonly TimelineNode[], scale: Scale): string {
  const strokes = nodes.flatMap(({ phases }, index) => {
    const middle = index + 0.5;
    return phases
      .filter((bar) => bar.phase === phase)
      .map((bar) => `M${scale.percent(bar.from)} ${middle}h${measureBarWidth(bar, scale)}`);
  });
  return strokes.length === 0 ? '' : `<path class="${phase}" d="${strokes.join('')}"/>`;
}

/** Draws a node's phases as bars. A node without phases shows its failure or note instead. */
function nodeRow(node: TimelineNode, id: string, domain: string, scale: Scale): string {
  const { name, phases, isCanary, failure } = node;

  const shortName = name.slice(0, name.length - domain.length);
  const canaryTag = isCanary ? ' <small>canary</small>' : '';
  const label = `<bdi>${htmlText(shortName)}${canaryTag}</bdi>`;

  const bars = phases.map((phase) => phaseBar(phase, scale));
  const track =
    bars.length === 0 ? `<small>${htmlText(describeOutcome(node) ?? '')}</small>` : bars.join('');

  const classes = failure === undefined ? 'row node' : 'row node failed';
  const tooltipId = `${id}-tip`;
  const content = rowContent(label, track) + tooltip(node, tooltipId, scale);
  return `<div class="${classes}" id="${id}" role="group" tabindex="0" aria-labelledby="${tooltipId}">${content}</div>`;
}

const phaseBar = (bar: NodePhase, scale: Scale): string =>
  `<i class="${htmlText(bar.phase)}" ${positionAttribute(bar, scale)}><span>${phaseNames[bar.phase]}</span></i>`;

function tooltip(node: TimelineNode, id: string, scale: Scale): string {
  const lines = node.phases.map((bar) => `${phaseNames[bar.phase]}: ${formatPeriod(bar, scale)}`);
  const outcome = describeOutcome(node);
  if (outcome !== undefined) lines.push(outcome);

  const body = lines.map(htmlText).join('<br>');
  return `<span role="tooltip" id="${id}"><b>${htmlText(node.name)}</b><br>${body}</span>`;
}

const describeOutcome = ({ failure, note }: TimelineNode): string | undefined =>
  failure === undefined ? note : `Failure: ${failure}`;

/** Formats a number of nodes, as in `5,000 nodes`. */
export const formatNodeCount = (count: number): string =>
  `${count.toLocaleString('en')} ${count === 1 ? 'node' : 'nodes'}`;

/** Formats an interval, as in `Mar 2, 22:10:00 to Mar 2, 22:15:00 (UTC)`, or a single moment. */
function formatPeriod({ from, to }: Interval, scale: Scale): string {
  const end = `${scale.format(to)} (${scale.timeZone})`;
  return from === to ? end : `${scale.format(from)} to ${end}`;
}

const rowContent = (label: string, track: string): string =>
  `<span class="label">${label}</span><span class="track">${track}</span>`;

/** Wraps paths in an SVG that stretches over the track. Its x axis runs from 0 to 100. */
const svg = (top: number, height: number, paths: string): string =>
  `<svg viewBox="0 ${top} 100 ${height}" preserveAspectRatio="none" aria-hidden="true">${paths}</svg>`;

const positionAttribute = (interval: Interval, scale: Scale): string =>
  `style="left:${scale.percent(interval.from)}%;width:${measureBarWidth(interval, scale)}%"`;

/** Returns the width in percent, rounded to three decimals like the positions. */
const measureBarWidth = ({ from, to }: Interval, scale: Scale): number =>
  Number((scale.percent(to) - scale.percent(from)).toFixed(3));
