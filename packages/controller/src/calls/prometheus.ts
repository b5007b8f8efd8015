// The Prometheus side of a check with a `query`. The check passes if the query returns no series.
import { isRecord, listed, parseJson } from '@gardener-inplace/api/internal';
import { CallFailure } from './failure.js';

/** The record keeps this many characters of a result. */
const maxDetailLength = 100;
const maxAlertNameLength = 50;

/** Matches the end of a base address that already has the query path, or trailing slashes. */
const optionalQueryPath = /(\/api\/v1\/query)?\/*$/;
const unsafeCharacter = /[^\p{L}\p{N} _.:-]/gu;

/**
 * Builds the address of an instant query. The base keeps its path and parameters, which select a
 * tenant behind some gateways.
 */
export function queryAddress(base: URL, query: string): URL {
  const url = new URL(base);
  url.pathname = `${url.pathname.replace(optionalQueryPath, '')}/api/v1/query`;
  url.searchParams.set('query', query);
  return url;
}

/**
 * Checks the response to an instant query.
 * https://prometheus.io/docs/prometheus/latest/querying/api/#instant-queries
 *
 * @throws CallFailure unless the result is complete and has no series.
 */
export function requireNoSeries(body: Buffer): void {
  const json = parseJson(body.toString());
  const response = isRecord(json) ? json : {};

  const series = readSeries(response);
  if (series.length > 0) throw new CallFailure(describeSeries(series));
  if (mayBeIncomplete(response)) {
    throw new CallFailure('returned warnings, so its result may be incomplete');
  }
}

function readSeries({ status, data }: Readonly<Record<string, unknown>>): readonly unknown[] {
  if (status === 'error') throw new CallFailure('reported an error in the query');

  if (status === 'success' && isRecord(data)) {
    const { resultType, result } = data;
    if (resultType === 'scalar' || resultType === 'string') {
      throw new CallFailure(`returned a ${resultType}; the query must select series`);
    }
    const isSeriesType = resultType === 'vector' || resultType === 'matrix';
    if (isSeriesType && Array.isArray(result)) return result;
  }
  throw new CallFailure('did not answer like Prometheus');
}

/**
 * Whether a store that may have the series did not answer. Prometheus and Thanos then add a
 * warning, and VictoriaMetrics sets `isPartial`.
 */
function mayBeIncomplete({ warnings, isPartial }: Readonly<Record<string, unknown>>): boolean {
  if (isPartial === true) return true;
  if (!warnings) return false;
  return Array.isArray(warnings) ? !warnings.every(isPromQlHint) : !isPromQlHint(warnings);
}

/**
 * Whether a warning is only one of PromQL's hints. Prometheus lists those as `infos`, but Thanos
 * puts them among the warnings: https://github.com/thanos-io/thanos/issues/7229
 */
function isPromQlHint(warning: unknown): boolean {
  return typeof warning === 'string' && warning.startsWith('PromQL info: ');
}

/**
 * Counts the series, and names up to three alerts if they fit into the record. The names are
 * sorted, so that the server's order does not matter. Other labels are left out, because their
 * values may be secret.
 */
function describeSeries(series: readonly unknown[]): string {
  const count = `returned ${series.length} series`;
  const alertNames = series.map(alertNameOf).filter((name) => name !== '');
  const names = [...new Set(alertNames.map(sanitizeAlertName))].sort();
  if (names.length === 0) return count;

  const noun = names.length === 1 ? 'alert' : 'alerts';
  const describe = (maxNames: number): string => `${count} with ${noun} ${listed(names, maxNames)}`;
  for (const maxNames of [3, 2]) {
    const detail = describe(maxNames);
    if (detail.length <= maxDetailLength) return detail;
  }
  return describe(1);
}

/** Reads the label `alertname` of a series. Empty if there is none. */
function alertNameOf(series: unknown): string {
  if (!isRecord(series) || !isRecord(series['metric'])) return '';
  const name = series['metric']['alertname'];
  return typeof name === 'string' ? name : '';
}

/**
 * Shortens a name, and keeps only letters, digits and harmless punctuation. A name may be any
 * string, and ends up in terminals and chats, which act on control characters, markup and mentions.
 */
function sanitizeAlertName(name: string): string {
  const isTooLong = name.length > maxAlertNameLength;
  const short = isTooLong ? `${name.slice(0, maxAlertNameLength - '...'.length)}...` : name;
  return short.replace(unsafeCharacter, '?');
}
