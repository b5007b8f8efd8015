// What an agent reports in annotations. A kubelet can write anything there, so each field is
// checked and bounded.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { hostReportOf, poolView, stagingOf } from '../src/agent.js';
import { poolNamedIn } from '../src/internal.js';
import { has, nodeWith, type Part } from './nodes.js';

const at = '2026-11-30T12:00:00Z';
const x = (length: number): string => 'x'.repeat(length);

describe("the host's report", () => {
  const report = { revision: 'pool:metal:1', state: 'outdated', at };
  const read = (fields: object) =>
    hostReportOf(nodeWith(has.annotation(marks.hostReport, { ...report, ...fields })));

  it.each<[string, object]>([
    ['only its required fields', {}],
    ['the state up-to-date', { state: 'up-to-date' }],
    ['an error and its detail', { state: 'error', detail: 'exit code 3' }],
    ['a level and a claim that the agent has seen', { agentLevel: 5, heard: 'v2' }],
    ['an agent that has seen no claim yet', { heard: '' }],
    ['a request on an outdated node', { onRequest: true }],
  ])('is read with %s', (_, fields) => {
    expect(read(fields)).toStrictEqual({ ...report, ...fields });
  });

  it.each<[string, object, object]>([
    ['drops an unknown field', { other: 1 }, {}],
    ['drops an empty detail', { detail: '' }, {}],
    ['drops onRequest if it is false', { onRequest: false }, {}],
    [
      'drops onRequest unless the node is outdated',
      { state: 'up-to-date', onRequest: true },
      { state: 'up-to-date' },
    ],
    [
      'cuts its strings after 1,000 characters',
      { revision: x(1001), detail: x(1001), heard: x(1001) },
      { revision: x(1000), detail: x(1000), heard: x(1000) },
    ],
  ])('%s', (_, fields, kept) => {
    expect(read(fields)).toStrictEqual({ ...report, ...kept });
  });

  it.each<[string, object]>([
    ['no revision', { revision: undefined }],
    ['no state', { state: undefined }],
    ['an unknown state', { state: 'fine' }],
    ['no time', { at: undefined }],
    ['a time that cannot be read', { at: 'yesterday' }],
    ['a time of more than 40 characters', { at: `2026-11-30T12:00:00.${'0'.repeat(20)}Z` }],
    ['a time in a list', { at: [at] }],
    ['a detail that is not a string', { detail: 3 }],
    ['a level that is not an integer', { agentLevel: 1.5 }],
    ['a claim that is not a string', { heard: true }],
    ['an onRequest that is not a boolean', { onRequest: 'true' }],
  ])('is ignored if it has %s', (_, fields) => {
    expect(read(fields)).toBeUndefined();
  });

  it.each([
    ['no metadata', {}],
    ['no annotations', nodeWith()],
    ['an annotation that is not JSON', nodeWith(has.annotation(marks.hostReport, '{'))],
  ])('is absent on a node with %s', (_, node) => {
    expect(hostReportOf(node)).toBeUndefined();
  });
});

describe('staging', () => {
  const report = { state: 'staged', checksum: 'c2' };
  const request = { owner: 'ops', checksum: 'c2', since: at };
  const reported = (fields: object): Part =>
    has.annotation(marks.staging, { ...report, ...fields });
  const requested = (fields: object): Part =>
    has.annotation(marks.stagingRequest, { ...request, ...fields });
  const applied = (checksum: string): Part => has.annotation(marks.appliedChecksum, checksum);

  it.each<[string, readonly Part[], object]>([
    ['is empty under an agent that does not stage', [], {}],
    ['has a report alone', [reported({})], { report }],
    ['has a request alone', [requested({})], { request }],
    [
      'has both, without unknown fields',
      [reported({ other: 1 }), requested({ other: 1 })],
      { report, request },
    ],
    [
      'has a report for the applied config',
      [reported({ applied: 'c1' }), applied('c1')],
      { report: { ...report, applied: 'c1' } },
    ],
    [
      'drops a report once another config is applied',
      [reported({ applied: 'c1' }), applied('c2')],
      {},
    ],
    ['drops a report from before the first config', [reported({}), applied('c1')], {}],
    [
      'says how far the operating system is',
      [reported({ os: 'begun' })],
      { report: { ...report, os: 'begun' } },
    ],
    [
      'takes a checksum of 200 characters',
      [reported({ checksum: x(200) })],
      { report: { ...report, checksum: x(200) } },
    ],
    [
      'cuts a detail after 1,000 characters',
      [reported({ detail: x(1001) })],
      { report: { ...report, detail: x(1000) } },
    ],
    [
      'cuts an owner after 1,000 characters',
      [requested({ owner: x(1001) })],
      { request: { ...request, owner: x(1000) } },
    ],
    ['drops a request without an owner', [requested({ owner: undefined })], {}],
    ['drops a request without a checksum', [requested({ checksum: undefined })], {}],
    ['drops a request without a time', [requested({ since: undefined })], {}],
    ['drops a request whose time cannot be read', [requested({ since: 'yesterday' })], {}],
    ['drops a request whose time is in a list', [requested({ since: [at] })], {}],
  ])('%s', (_, parts, staging) => {
    expect(stagingOf(nodeWith(...parts))).toStrictEqual(staging);
  });

  it.each(['waiting', 'staging', 'staged', 'skipped', 'failed'])(
    'may be in the state %s',
    (state) => {
      expect(stagingOf(nodeWith(reported({ state }))).report).toEqual({ state, checksum: 'c2' });
    },
  );

  it.each<[string, Part]>([
    ['is not JSON', has.annotation(marks.staging, '{')],
    ['has no state', reported({ state: undefined })],
    ['has an unknown state', reported({ state: 'done' })],
    ['has no checksum', reported({ checksum: undefined })],
    ['has a checksum of 201 characters', reported({ checksum: x(201) })],
    ['has a checksum in a list', reported({ checksum: ['c2'] })],
    ['has an unknown state of the operating system', reported({ os: 'done' })],
  ])('counts as failed if the report %s', (_, part) => {
    expect(stagingOf(nodeWith(part))).toEqual({
      report: {
        state: 'failed',
        checksum: '',
        detail: 'the annotation inplace.gardener.cloud/staging is malformed',
      },
    });
  });
});

describe('a node as one of its pools sees it', () => {
  const plain = 'inplace.gardener.cloud/host-report';
  const ofOs = '{"revision":"pool:os:1"}';
  const ofGpu = '{"revision":"pool:gpu:1"}';

  it.each<[string, Record<string, string>, boolean | undefined, string | undefined, string]>([
    ['a single pool uses the plain name', { [plain]: ofGpu }, undefined, ofGpu, plain],
    [
      'its own report appears under the plain name',
      { [plain]: ofGpu, [`${plain}.os`]: ofOs },
      undefined,
      ofOs,
      `${plain}.os`,
    ],
    [
      "another pool's report is hidden",
      { [plain]: ofGpu, [`${plain}.gpu`]: ofGpu },
      undefined,
      undefined,
      `${plain}.os`,
    ],
    [
      'its report from before the second pool still counts',
      { [plain]: ofOs, [`${plain}.gpu`]: ofGpu },
      undefined,
      ofOs,
      `${plain}.os`,
    ],
    [
      'a node that has just become shared hides the report of the other pool',
      { [plain]: ofGpu },
      true,
      undefined,
      `${plain}.os`,
    ],
    [
      'a node that is no longer shared reads the old name and writes the plain one',
      { [`${plain}.os`]: ofOs },
      false,
      ofOs,
      plain,
    ],
  ])('%s', (_, annotations, isShared, report, key) => {
    const { node, keyOf } = poolView({ metadata: { name: 'n1', annotations } }, 'os', isShared);
    expect([node.metadata?.name, node.metadata?.annotations?.[plain], keyOf(plain)]).toEqual([
      'n1',
      report,
      key,
    ]);
  });

  it('lists the annotations of all pools, and no others', () => {
    const keys = [plain, `${marks.staging}.os`, `${marks.stagingRequest}.gpu`];
    const others = [marks.stagingMode, 'inplace.gardener.cloud/attempt.os'];
    expect(
      poolView(nodeWith(...[...keys, ...others].map((key) => has.annotation(key, ''))), 'os').keys,
    ).toEqual(keys);
  });

  it("keeps an annotation's name within 63 characters, and two long pool names apart", () => {
    const nameFor = (pool: string) => poolView({}, pool, true).keyOf('staging-request');
    expect(nameFor(x(47))).toBe(`staging-request.${x(47)}`);
    expect(nameFor(x(48))).toMatch(/^staging-request\.x{39}-[0-9a-z]{1,7}$/);
    expect(nameFor(x(48))).not.toBe(nameFor(x(49)));
  });

  it("has strings in place of a client's Dates", () => {
    expect(poolView({ metadata: { creationTimestamp: new Date(at) } }, 'os').node).toEqual({
      metadata: { creationTimestamp: at },
    });
  });

  it.each([
    ['pool:os', 'os'],
    ['pool:os:1x:7', 'os'],
    ['{"target":"pool:os:1x:7"}', 'os'],
    ['{"checksum":"pool:os:1x"}', 'os'],
    ['{"detail":"pool:os"}', undefined],
    [undefined, undefined],
  ])('the annotation %s names the pool %s', (annotation, pool) => {
    expect(poolNamedIn(annotation)).toBe(pool);
  });
});
