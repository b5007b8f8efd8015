import { readFileSync } from 'node:fs';
import { type InPlacePool, resources } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { describe, expect, it } from '@jest/globals';
import fengari from 'fengari';
import { parse } from 'yaml';
import { Cluster, outdated } from '../drivers/nodes/in-place-pools.js';

const { lauxlib, lua, lualib, to_luastring: bytesOf } = fengari;

const { group, kind } = resources.inPlacePools;
const { data } = parse(
  readFileSync(new URL('../../../../examples/argocd-cm.yaml', import.meta.url), 'utf8'),
) as {
  readonly data: Readonly<Record<string, string>>;
};
const script = data[`resource.customizations.health.${group}_${kind}`]!;

function luaOf(value: unknown): string {
  if (Array.isArray(value)) return `{${value.map(luaOf).join()}}`;
  if (!isRecord(value)) {
    return value === undefined || value === null ? 'nil' : JSON.stringify(value);
  }
  const fields = Object.entries(value).map(([key, each]) => `[${luaOf(key)}] = ${luaOf(each)}`);
  return `{${fields.join()}}`;
}

/**
 * Argo CD passes the object as `obj`, and leaves out the libraries for strings and numbers
 * (argo-cd, util/lua/lua.go).
 */
function healthOf(pool: InPlacePool): string {
  const state = lauxlib.luaL_newstate();
  lualib.luaL_openlibs(state);
  const program = `string, math, debug.getmetatable("").__index = nil\nobj = ${luaOf(pool)}\n${script}`;
  if (lauxlib.luaL_dostring(state, bytesOf(program))) {
    throw new Error(lua.lua_tojsstring(state, -1));
  }
  lua.lua_getfield(state, -1, bytesOf('status'));
  lua.lua_getfield(state, -2, bytesOf('message'));
  return `${lua.lua_tojsstring(state, -2)}: ${lua.lua_tojsstring(state, -1)}`;
}

const poolOf = (cluster: Cluster): InPlacePool => cluster.pools.get('metal')!;
const upToDate = (): Cluster => new Cluster('ab').report('ab', 'up-to-date').settle();
const failed = (): Cluster =>
  outdated('a').event('a', 'attempt-started').event('a', 'update-failed').settle();

function invalid(): Cluster {
  const cluster = upToDate();
  cluster.review = { errors: [{ field: 'spec.apply', detail: 'is wrong' }], refusals: {} };
  return cluster.apply({ apply: [] }).settle();
}

const unread = 'Progressing: waiting for the controller';

describe('the health check for Argo CD', () => {
  it.each<[string, string, () => Cluster]>([
    ['is new', unread, () => new Cluster('ab')],
    ['is being rolled out', 'Progressing: ', () => outdated('ab')],
    ['is up to date', 'Healthy: every node is up to date', upToDate],
    [
      'reboots a host later',
      'Healthy: this generation has been complete',
      () => upToDate().report('a', 'outdated').settle(),
    ],
    ['was up to date, and has been edited', unread, () => upToDate().apply({ apply: ['other'] })],
    ['has failed, and has been edited', unread, () => failed().apply({ apply: ['other'] })],
    ['has a failed node', 'Degraded: on a, ', failed],
    ['is invalid', 'Degraded: ', invalid],
    ['has waited an hour for its hosts', 'Degraded: ', () => new Cluster('ab').settle().settle(61)],
    ['is paused', 'Suspended: the pool is paused', () => outdated('ab', { paused: true })],
    [
      'is paused and up to date',
      'Suspended: the pool is paused',
      () => upToDate().apply({ paused: true }).settle(),
    ],
    [
      'is paused and has a failed node',
      'Degraded: ',
      () => failed().apply({ paused: true }).settle().settle(6),
    ],
  ])('says of a pool that %s: %s', (_, expected, create) => {
    expect(healthOf(poolOf(create())).slice(0, expected.length)).toBe(expected);
  });

  it.each<
    [string, (status: NonNullable<InPlacePool['status']>) => NonNullable<InPlacePool['status']>]
  >([
    ["only the CRD's default", () => ({ observedGeneration: -1 })],
    ['no conditions', () => ({ observedGeneration: 1 })],
    ['an old generation', (status) => ({ ...status, observedGeneration: 0 })],
    [
      'old conditions',
      (status) => ({
        ...status,
        conditions: status.conditions!.map((each) => ({ ...each, observedGeneration: 0 })),
      }),
    ],
  ])('does not trust a status with %s', (_, change) => {
    const pool = poolOf(upToDate());
    expect(healthOf({ ...pool, status: change(pool.status!) })).toContain(unread);
  });
});
