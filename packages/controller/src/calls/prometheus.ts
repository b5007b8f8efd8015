import { isRecord } from '@gardener-inplace/api';
import { parseJson } from '@gardener-inplace/api/helpers';
import { CallFailure } from './failure.js';

/** The address of an instant query. The base keeps its path and parameters, which select a tenant behind some gateways. */
export function queryAddress(base: URL, query: string): URL {
  const url = new URL(base);
  url.pathname = `${url.pathname.replace(/(\/api\/v1\/query)?\/*$/, '')}/api/v1/query`;
  url.searchParams.set('query', query);
  return url;
}

/** Passes only a complete result without series. https://prometheus.io/docs/prometheus/latest/querying/api/#instant-queries */
export function requireNoSeries(body: Buffer): void {
  const answer = parseJson(body.toString());
  const { status, data, warnings, isPartial } = isRecord(answer) ? answer : {};
  if (status === 'error') throw new CallFailure('reported an error in the query');
  const { resultType, result } = isRecord(data) ? data : {};
  if (status === 'success' && (resultType === 'scalar' || resultType === 'string'))
    throw new CallFailure(`returned a ${resultType}; the query must select series`);
  if (status !== 'success' || (resultType !== 'vector' && resultType !== 'matrix') || !Array.isArray(result))
    throw new CallFailure('did not answer like Prometheus');
  if (result.length > 0) throw new CallFailure(`returned ${result.length} series`);
  // Prometheus and Thanos warn of a store that did not answer; VictoriaMetrics sets `isPartial`. That store may have the series.
  // Thanos also puts PromQL's hints there, which Prometheus lists as `infos`: https://github.com/thanos-io/thanos/issues/7229
  const hasWarnings = [warnings || []].flat().some((each) => typeof each !== 'string' || !each.startsWith('PromQL info: '));
  if (hasWarnings || isPartial === true) throw new CallFailure('returned warnings, so its result may be incomplete');
}
