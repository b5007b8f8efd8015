import { groupBy } from '@gardener-inplace/api/helpers';
import type { Timeline } from '@gardener-inplace/rollout';
import { htmlText } from '../output/html.js';
import type { Scale } from './scale.js';

type TimelineNode = Timeline['nodes'][number];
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
 * The chart of one pool: time axis, bands, unavailable nodes against the limit, and the nodes by
 * zone.
 */
export function chartHtml(
  timeline: Timeline,
  scale: Scale,
  idOf: (node: TimelineNode) => string,
): string {
  const zones = groupBy(byZoneAndStart(timeline.nodes), ({ zone }) => zone);
  const open = timeline.nodes.length <= maxExpandedNodes ? ' open' : '';
  const domain = sharedDomain(timeline.nodes);
  const sections = [...zones].map(
    ([zone, nodes]) =>
      `<details${open}>${zoneSummary(zone, nodes, scale)}\n${nodes.map((node) => nodeRow(node, idOf(node), domain, scale)).join('\n')}</details>`,
  );
  const head = [
    backdrop(timeline, scale),
    axis(scale),
    ...bandRows(timeline, scale),
    unavailableRow(timeline, scale),
  ];
  return [legend(timeline, scale), '<div class="chart">', ...head, ...sections, '</div>'].join(
    '\n',
  );
}

/**
 * Labels are cut at their start, which would leave only `compute.internal` of every node on AWS.
 */
function sharedDomain(nodes: readonly TimelineNode[]): string {
  const [domain = ''] = /\.[a-z].*/.exec(nodes[0]?.name ?? '') ?? [];
  return nodes.every(({ name }) => name.endsWith(domain)) ? domain : '';
}

const startOf = ({ phases: [first] }: TimelineNode): number =>
  first === undefined ? Number.MAX_VALUE : Date.parse(first.from);

function byZoneAndStart(nodes: readonly TimelineNode[]): readonly TimelineNode[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  return nodes.toSorted(
    (a, b) => compare(a.zone, b.zone) || startOf(a) - startOf(b) || compare(a.name, b.name),
  );
}

const columns = (label: string, track: string): string =>
  `<span class="label">${label}</span><span class="track">${track}</span>`;
const measureBarWidth = ({ from, to }: Interval, scale: Scale): number =>
  Number((scale.percent(to) - scale.percent(from)).toFixed(3));
const position = (interval: Interval, scale: Scale): string =>
  `style="left:${scale.percent(interval.from)}%;width:${measureBarWidth(interval, scale)}%"`;
const period = ({ from, to }: Interval, scale: Scale): string =>
  `${from === to ? '' : `${scale.format(from)} to `}${scale.format(to)} (${scale.timeZone})`;

function legend({ nodes, bands }: Timeline, scale: Scale): string {
  const shown = new Set<string>([
    ...nodes.flatMap(({ phases }) => phases.map(({ phase }) => phase)),
    ...bands.filter((band) => measureBarWidth(band, scale) > 0).map(({ kind }) => kind),
  ]);
  const items = Object.entries({ ...phaseNames, ...bandNames }).filter(([phase]) =>
    shown.has(phase),
  );
  return `<ul class="legend">${items.map(([phase, name]) => `<li><i class="${phase}"></i>${name}</li>`).join('')}</ul>`;
}

function backdrop({ bands, now }: Timeline, scale: Scale): string {
  const present = now === undefined ? 0 : scale.percent(now);
  const parts = [
    ...bands.map((band) => `<i class="${htmlText(band.kind)}" ${position(band, scale)}></i>`),
    ...scale.ticks.map(({ percent }) => `<b style="left:${percent}%"></b>`),
    ...(present > 0 && present < 100 ? [`<b class="now" style="left:${present}%"></b>`] : []),
  ];
  return `<div class="backdrop" aria-hidden="true">${parts.join('')}</div>`;
}

function axis({ ticks, timeZone }: Scale): string {
  const labels = ticks.map(
    ({ percent, label, date }) =>
      `<span style="left:${percent}%"><small>${date}</small>${label}</span>`,
  );
  return `<div class="row axis">${columns(htmlText(timeZone), labels.join(''))}</div>`;
}

const bandRows = ({ bands }: Timeline, scale: Scale): readonly string[] =>
  Object.entries(bandNames).flatMap(([kind, name]) => {
    const bars = bands
      .filter((band) => band.kind === kind && measureBarWidth(band, scale) > 0)
      .map(
        (band) =>
          `<i class="${kind}" role="img" title="${name}: ${htmlText(period(band, scale))}" ${position(band, scale)}></i>`,
      );
    return bars.length === 0 ? [] : [`<div class="row band">${columns(name, bars.join(''))}</div>`];
  });

function unavailableRow({ nodes, limit }: Timeline, scale: Scale): string {
  // Changes at the same moment are summed, so that a slot that is handed over does not count twice.
  const changes = new Map<number, number>();
  const add = (time: string, change: number): void => {
    changes.set(Date.parse(time), (changes.get(Date.parse(time)) ?? 0) + change);
  };
  for (const { from, to } of nodes.flatMap(({ phases }) => phases)) {
    add(from, 1);
    add(to, -1);
  }
  let count = 0;
  let peak = 0;
  let path = 'M0 0';
  for (const [time, change] of [...changes].sort(([a], [b]) => a - b)) {
    count += change;
    peak = Math.max(peak, count);
    if (change !== 0) path += `H${scale.percent(time)}V${-count}`;
  }
  const height = Math.max(peak, limit ?? 0, 1) * 1.25;
  const line = limit === undefined ? '' : `<path class="limit" d="M0 ${-limit}H100"/>`;
  const label = `Unavailable nodes<small>peak ${peak}${limit === undefined ? '' : `, limit ${htmlText(String(limit))}`}</small>`;
  return `<div class="row unavailable">${columns(label, svg(-height, height, `<path d="${path}"/>${line}`))}</div>`;
}

const svg = (top: number, height: number, content: string): string =>
  `<svg viewBox="0 ${top} 100 ${height}" preserveAspectRatio="none" aria-hidden="true">${content}</svg>`;

function zoneSummary(zone: string, nodes: readonly TimelineNode[], scale: Scale): string {
  const paths = Object.keys(phaseNames).map((name) => {
    const strokes = nodes.flatMap(({ phases }, index) =>
      phases
        .filter(({ phase }) => phase === name)
        .map(
          (each) => `M${scale.percent(each.from)} ${index + 0.5}h${measureBarWidth(each, scale)}`,
        ),
    );
    return strokes.length === 0 ? '' : `<path class="${name}" d="${strokes.join('')}"/>`;
  });
  const label = `${htmlText(zone || 'No zone')} <small>${nodeCount(nodes.length)}</small>`;
  return `<summary class="row">${columns(label, svg(0, nodes.length, paths.join('')))}</summary>`;
}

export const nodeCount = (count: number): string =>
  `${count.toLocaleString('en')} ${count === 1 ? 'node' : 'nodes'}`;

function nodeRow(
  { name, phases, isCanary, failure, note }: TimelineNode,
  id: string,
  domain: string,
  scale: Scale,
): string {
  const bars = phases.map(
    (each) =>
      `<i class="${htmlText(each.phase)}" ${position(each, scale)}><span>${phaseNames[each.phase]}</span></i>`,
  );
  const remark = failure === undefined ? note : `Failure: ${failure}`;
  const lines = [
    ...phases.map((each) => `${phaseNames[each.phase]}: ${period(each, scale)}`),
    ...(remark === undefined ? [] : [remark]),
  ];
  const tip = `<span role="tooltip" id="${id}-tip"><b>${htmlText(name)}</b><br>${lines.map(htmlText).join('<br>')}</span>`;
  const label = `<bdi>${htmlText(name.slice(0, name.length - domain.length))}${isCanary ? ' <small>canary</small>' : ''}</bdi>`;
  const track = bars.length === 0 ? `<small>${htmlText(remark ?? '')}</small>` : bars.join('');
  const classes = failure === undefined ? 'row node' : 'row node failed';
  return `<div class="${classes}" id="${id}" role="group" tabindex="0" aria-labelledby="${id}-tip">${columns(label, track)}${tip}</div>`;
}
