// The manual's examples against mocks of the services. Each answers as its documentation says.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { checkPolicy } from '@gardener-inplace/rollout';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { makeCall } from '../../src/calls/make-call.js';
import type { PoolCall } from '../../src/calls/variables.js';
import { checkOf, never, withSecret } from './call.js';
import { type Endpoint, type Respond, startEndpoint } from './endpoint.js';

let endpoint: Endpoint;
beforeEach(async () => {
  endpoint = await startEndpoint();
});
afterEach(() => endpoint.stop());

const ask = async (call: PoolCall, url = endpoint.url): Promise<string> =>
  (await makeCall(call, withSecret({ url }), never)).detail;
const noSeries = (more = {}): string =>
  JSON.stringify({ status: 'success', data: { resultType: 'vector', result: [] }, ...more });

/**
 * https://developers.google.com/workspace/chat/quickstart/webhooks: the body is a Message, and an
 * unknown field is an error.
 */
const googleChat: Respond = (response, { body }) =>
  response
    .writeHead(
      Object.keys(JSON.parse(body) as object).every((key) =>
        ['text', 'thread', 'cardsV2'].includes(key),
      )
        ? 200
        : 400,
    )
    .end('{}');

/**
 * https://learn.microsoft.com/connectors/teams/#microsoft-teams-webhook: a message with Adaptive
 * Cards.
 */
const teams: Respond = (response, { body }) => {
  const { type, attachments = [] } = JSON.parse(body) as {
    type?: string;
    attachments?: { contentType: string; content: { type: string } }[];
  };
  const areCards = attachments.every(
    ({ contentType, content }) =>
      contentType === 'application/vnd.microsoft.card.adaptive' && content.type === 'AdaptiveCard',
  );
  response.writeHead(type === 'message' && attachments.length > 0 && areCards ? 202 : 400).end();
};

/** https://grafana.com/docs/mimir/latest/references/http-api/#authentication */
const mimir: Respond = (response, { headers }) =>
  headers['x-scope-orgid'] ? response.end(noSeries()) : response.writeHead(401).end('no org id');

describe('examples/notifications.yaml', () => {
  const [{ value } = { value: {} }] = parseYamlDocuments(
    readFileSync(join(import.meta.dirname, '../../../../examples/notifications.yaml'), 'utf8'),
  );
  const checked = checkPolicy(value);
  const { checks = [], hooks = [] } = checked.ok ? checked.value : {};
  const target = 'a "b" \\ $(POOL)';

  it.each([
    ['google-chat', googleChat, 'answered 200'],
    ['teams', teams, 'answered 202'],
  ])('reaches %s, which refuses the default body', async (name, service, answer) => {
    endpoint.respond = service;
    const { body, ...plain } = hooks.find((hook) => hook.name === name)!;
    const details = [
      await ask(checkOf({ ...plain, body: body! }, { kind: 'hook', target })),
      await ask(checkOf(plain, { kind: 'hook' })),
    ];
    expect(details).toEqual([answer, 'answered 400']);
    expect(endpoint.received[0]?.body).toContain(
      JSON.stringify(
        `The update of node node-1.lab in pool gpu to ${target} is about to start. No other node is out of service.`,
      ),
    );
  });

  it('names its tenant to Mimir', async () => {
    endpoint.respond = mimir;
    const check = { ...checks[0]!, url: `${endpoint.url}/prometheus` };
    expect([await ask(checkOf(check)), await ask(checkOf({ ...check, headers: {} }))]).toEqual([
      'returned no series',
      'answered 401',
    ]);
    expect(decodeURIComponent(endpoint.received[0]!.path)).toMatch(
      /^\/prometheus\/api\/v1\/query.*node="node-1.lab"/,
    );
  });
});

const hint =
  'PromQL info: metric might not be a counter, name does not end in _total/_sum/_count/_bucket: "oom" (1:10)';

it.each([
  [{ warnings: [hint] }, true],
  [{ infos: [hint], warnings: [] }, true],
  [{ warnings: [hint, 'receive series from store-1: connection refused'] }, false],
  [
    {
      warnings: ['PromQL warning: encountered a mix of histograms and floats for metric name "a"'],
    },
    false,
  ],
  [{ warnings: [hint], isPartial: true }, false],
  [{ warnings: [{}] }, false],
])('takes the answer %j of Thanos for complete: %s', async (more, isComplete) => {
  endpoint.respond = (response) => response.end(noSeries(more));
  expect((await ask(checkOf({ url: endpoint.url, query: 'up' }))) === 'returned no series').toBe(
    isComplete,
  );
});

describe('variables', () => {
  it('are escaped in an address, and stay text in a header', async () => {
    const check = {
      url: `${endpoint.url}/$(NODE_NAME)?to=$(TARGET)&v=$(KUBERNETES_VERSION)`,
      headers: { 'X-Target': '$(TARGET)' },
    };
    await ask(checkOf(check, { target: 'kubelet 1.36.2, OS a&b' }));
    expect(endpoint.received).toMatchObject([
      {
        path: '/node-1.lab?to=kubelet%201.36.2%2C%20OS%20a%26b&v=1.36.2',
        headers: { 'x-target': 'kubelet 1.36.2, OS a&b' },
      },
    ]);
  });

  it.each([
    [
      { query: 'up{node="$NODE_NAME"}' },
      'v2',
      'its query has $NODE_NAME, which is not replaced; write $(NODE_NAME)',
    ],
    [
      { query: 'up{node="$NODE_ID"}' },
      'v2',
      'its query has $NODE_ID, which is not replaced; write $(NODE_NAME)',
    ],
    [
      { query: 'up{version="$(KUBERNETES_VERSION)"}' },
      'kubelet flags',
      'has no value for $(KUBERNETES_VERSION)',
    ],
    [{ query: 'up{version="$(TARGET)"}' }, undefined, 'has no value for $(TARGET)'],
    [
      { query: 'up{version="$(TARGET)"}' },
      'a"} and up{a="',
      'cannot use the value of $(TARGET) in its query',
    ],
    [
      { query: 'up{version=~"v$(TARGET)"}' },
      '1.34.3+k3s1',
      'cannot use the value of $(TARGET) inside a pattern',
    ],
    [{ headers: { a: '$(TARGET)' } }, 'a\nb', 'cannot use the value of $(TARGET) in its header'],
  ])('fail the check %j for the target %j before any request', async (check, target, detail) => {
    expect([
      await ask(checkOf({ url: endpoint.url, ...check }, { target })),
      endpoint.received,
    ]).toEqual([detail, []]);
  });

  it('fail a check if they are misspelt in the address of its Secret', async () => {
    expect(await ask(checkOf({ secret: 'a/b' }), `${endpoint.url}/$NODE`)).toMatch(
      /^the url of its credentials has \$NODE,/,
    );
  });

  it.each([
    'http://HOST/$HIDDEN',
    'http://HOST/a${hidden}b',
    'http://HOST/?token=$(HIDDEN)',
    'http://HOST/#$HIDDEN',
    'http://user:$HIDDEN@HOST/',
  ])('fail a check without quoting the unknown one in the Secret address %s', async (address) => {
    const url = address.replace('HOST', new URL(endpoint.url).host);
    expect(await ask(checkOf({ secret: 'a/b' }), url)).toBe(
      'the url of its credentials has a variable, which is unknown; write its value, or %24 for a $',
    );
  });

  it('of another tool do not keep a notification from being sent', async () => {
    const call = checkOf({ secret: 'a/b', notification: true }, { kind: 'hook' });
    expect(await ask(call, `${endpoint.url}/$NODE_ID`)).toBe('answered 200');
  });

  it('get the target in the address of a Secret too', async () => {
    const caller = {
      ...withSecret({ url: `${endpoint.url}/$(KUBERNETES_VERSION)` }),
      describeTarget: async () => 'kubelet 1.36.2',
    };
    await makeCall(checkOf({ secret: 'a/b' }), caller, never);
    expect(endpoint.received).toMatchObject([{ path: '/1.36.2' }]);
  });

  it('are not pasted into what may be the script of another program', async () => {
    const call = checkOf({ command: ['./remote', 'flash $(TARGET)'] }, { target: '1; reboot' });
    expect((await makeCall(call, { ...withSecret(), allowCommands: true }, never)).detail).toMatch(
      /where it may be read as code$/,
    );
  });

  it('reach a script only through its environment and its arguments', async () => {
    const script = 'printf "%s|" "$TARGET" "$INPLACE_TARGET" "$1" "$NODE_NAME" $(NODE); exit 1';
    const call = checkOf(
      { command: ['sh', '-c', script, 'sh', '$(TARGET)'] },
      { target: '$(exit 2); "a' },
    );
    const { output } = await makeCall(call, { ...withSecret(), allowCommands: true }, never);
    expect(output).toBe(`${'$(exit 2); "a|'.repeat(3)}node-1.lab|node-1.lab|`);
  });
});
