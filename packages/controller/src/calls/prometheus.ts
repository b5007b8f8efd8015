import { isRecord } from '@gardener-inplace/api';
import { listed, parseJson } from '@gardener-inplace/api/helpers';
import { CallFailure } from './failure.js';

/**
 * The address of an instant query. The base keeps its path and parameters, which select a tenant
 * behind some gateways.
 */
export function queryAddress(base: URL, query: string): URL {
  const url = new URL(base);
  url.pathname = `${url.pathname.replace(/(\/api\/v1\/query)?\/*$/, '')}/api/v1/query`;
  url.searchParams.set('query', query);
  return url;
}

/**
 * Passes only a complete result without series.
 * https://prometheus.io/docs/prometheus/latest/querying/api/#instant-queries
 */
export function requireNoSeries(body: Buffer): void {
  const answer = parseJson(body.toString());
  const { status, data, warnings, isPartial } = isRecord(answer) ? answer : {};
  if (status === 'error') throw new CallFailure('reported an error in the query');
  const { resultType, result } = isRecord(data) ? data : {};
  if (status === 'success' && (resultType === 'scalar' || resultType === 'string')) {
    throw new CallFailure(`returned a ${resultType}; the query must select series`);
  }
  if (
    status !== 'success' ||
    (resultType !== 'vector' && resultType !== 'matrix') ||
    !Array.isArray(result)
  ) {
    throw new CallFailure('did not answer like Prometheus');
  }
  if (result.length > 0) throw new CallFailure(describeSeries(result));
  // Prometheus and Thanos warn of a store that did not answer; VictoriaMetrics sets `isPartial`.
  // That store may have the series. Thanos also puts PromQL's hints there, which Prometheus lists
  // as `infos`: https://github.com/thanos-io/thanos/issues/7229
  const hasWarnings = [warnings || []]
    .flat()
    .some((each) => typeof each !== 'string' || !each.startsWith('PromQL info: '));
  if (hasWarnings || isPartial === true) {
    throw new CallFailure('returned warnings, so its result may be incomplete');
  }
}

/** The record keeps this much of a result. */
const longestDetail = 100;
const longestName = 50;

/**
 * Names as many alerts as fit, in an order that does not depend on the server's. The values of
 * other labels may be secret.
 */
function describeSeries(series: readonly unknown[]): string {
  const count = `returned ${series.length} series`;
  const names = [...new Set(series.flatMap(sanitizeAlertName))].sort();
  if (names.length === 0) return count;
  const naming = (most: number): string =>
    `${count} with ${names.length === 1 ? 'alert' : 'alerts'} ${listed(names, most)}`;
  return [3, 2].map(naming).find(({ length }) => length <= longestDetail) ?? naming(1);
}

/**
 * A name may be any string, and ends up in terminals and chats, which act on control characters,
 * markup and mentions.
 */
function sanitizeAlertName(series: unknown): readonly string[] {
  const name =
    isRecord(series) && isRecord(series['metric']) ? series['metric']['alertname'] : undefined;
  if (typeof name !== 'string' || name === '') return [];
  const short = name.length > longestName ? `${name.slice(0, longestName - 3)}...` : name;
  return [short.replace(/[^\p{L}\p{N} _.:-]/gu, '?')];
}
