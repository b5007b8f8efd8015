import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import { parseRefusal } from '../../src/shoots/refusal.js';
import { kubeconfig } from '../kubeconfig.js';
import { onImage, profile, shoot, withFiles } from '../shoots.js';

const stored = {
  ...shoot({ seedName: 'north', purpose: 'testing' }),
  metadata: {
    ...shoot().metadata,
    resourceVersion: '7',
    annotations: { 'gardener.cloud/created-by': 'ci' },
  },
};
const failure = (
  code: number,
  reason: string,
  message = reason,
  causes: readonly object[] = [],
) => ({
  kind: 'Status',
  code,
  reason,
  message,
  details: { causes },
});

/** Runs a command against a server that gives these answers in turn. */
async function withGarden(
  answers: readonly object[],
  ...words: readonly (string | readonly object[])[]
) {
  const requests: { readonly line: string; readonly body: string }[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const answer = answers[requests.length] ?? failure(404, 'NotFound');
      requests.push({ line: `${request.method} ${request.url}`, body });
      response
        .writeHead('code' in answer ? Number(answer.code) : 200, {
          'content-type': 'application/json',
        })
        .end(JSON.stringify(answer));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const config = JSON.parse(
      kubeconfig(`http://127.0.0.1:${(server.address() as AddressInfo).port}`),
    ) as object;
    return { ...(await withFiles(...words, '--kubeconfig', [config])), requests };
  } finally {
    server.close().closeAllConnections();
  }
}

const impact = (...answers: readonly object[]) =>
  withGarden(answers, 'impact', '-f', [shoot({}, onImage('11'))], '-o', 'wide');

describe('impact with a garden', () => {
  it('explains the Shoot as the server completed it', async () => {
    expect(await impact(stored, shoot({}, onImage('11.5.0')))).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/updated in place\..*\(10\.1\.0 to 11\.5\.0\)/s),
    });
  });

  it('reads the profile for --strict, whose rules the server does not apply', async () => {
    const words = ['impact', '-f', [shoot()], '--strict'];
    const { code, requests } = await withGarden([stored, stored, profile()], ...words);
    expect([code, requests[2]?.line]).toEqual([0, expect.stringContaining('cloudprofiles/metal')]);
    expect(await withGarden([stored, stored], ...words)).toMatchObject({ code: 1, stdout: '' });
  });

  it('sends a strict dry run that keeps what Gardener assigned, and nothing else', async () => {
    const { line = '', body = '' } = (await impact(stored, stored)).requests[1] ?? {};
    expect(line).toMatch(
      /^PUT .*namespaces\/garden-dev\/shoots\/shop\?(?=.*dryRun=All)(?=.*fieldValidation=Strict)/,
    );
    expect(JSON.parse(body)).toMatchObject({
      metadata: stored.metadata,
      spec: { seedName: 'north' },
    });
    expect(body).not.toContain('testing');
  });

  describe('after kubectl apply', () => {
    const manifest = shoot({ kubernetes: { version: '1.33.4', kubeProxy: { mode: 'IPVS' } } });
    const annotations = {
      'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(manifest),
    };
    const added = {
      hibernation: { enabled: true },
      systemComponents: { nodeLocalDNS: { enabled: true } },
      fromNewerGardener: true,
    };
    const applied = {
      ...manifest,
      metadata: { ...stored.metadata, annotations },
      spec: { ...manifest.spec, ...added },
    };

    it('sends what Gardener wrote back to it', async () => {
      const { requests } = await withGarden([applied, applied], 'impact', '-f', [manifest]);
      expect(requests[1]?.line).toMatch(/^PUT /);
      expect(JSON.parse(requests[1]?.body ?? '')).toMatchObject({
        metadata: { resourceVersion: '7' },
        spec: applied.spec,
      });
    });

    it.each([
      ['is missing', stored, true],
      [
        'is damaged',
        {
          ...applied,
          metadata: {
            ...stored.metadata,
            annotations: { [Object.keys(annotations)[0] ?? '']: '{' },
          },
        },
        true,
      ],
      ['is intact', applied, false],
    ])(
      'says that it cannot merge only if it cannot: the last applied configuration %s',
      async (_, old, isSaid) => {
        const { stderr } = await withGarden([old, old], 'impact', '-f', [manifest]);
        expect(stderr.includes('kubectl apply would keep it')).toBe(isSaid);
      },
    );

    it('does not blame a refusal on what Gardener wrote', async () => {
      const { code, stdout } = await withGarden(
        [applied, failure(403, 'Forbidden', 'quota exceeded')],
        'impact',
        '-f',
        [manifest],
      );
      expect(code).toBe(1);
      expect(stdout).not.toMatch(/hibernation|nodeLocalDNS/);
    });

    it.each([
      ['impact', '--new'],
      ['validate', '-f'],
    ])('%s keeps it with files too, unless it was taken out of a copy', async (command, flag) => {
      const kept = await withFiles(command, flag, [manifest], '--old', [applied]);
      expect(kept).toMatchObject({
        code: 0,
        stdout: expect.not.stringMatching(/hibernation|nodeLocalDNS/),
      });
      const removed = await withFiles(
        command,
        flag,
        [{ ...applied, spec: manifest.spec }],
        '--old',
        [applied],
      );
      expect(removed.code).toBe(1);
    });
  });

  it('names an operation that the server has consumed', async () => {
    const manifest = {
      ...stored,
      metadata: { ...stored.metadata, annotations: { 'gardener.cloud/operation': 'reconcile' } },
    };
    expect((await withGarden([stored, stored], 'impact', '-f', [manifest])).stdout).toContain(
      'reconcile: effect not known',
    );
  });

  it('reads again after a conflict', async () => {
    expect(await impact(stored, failure(409, 'Conflict'), stored, stored)).toMatchObject({
      code: 0,
      requests: { length: 4 },
    });
  });

  it('checks the creation of a Shoot that is not there', async () => {
    const { stdout, stderr, requests } = await impact(failure(404, 'NotFound'), stored);
    expect(`${requests[1]?.line} ${stderr} ${stdout}`).toMatch(
      /^POST .*dryRun=All.*creation was checked[^]*pool is created/,
    );
  });

  it("shows the server's refusal at its pool", async () => {
    const cause = { field: 'spec.provider.workers[0].zones', message: 'Required value: pick one' };
    const { code, stdout } = await impact(
      stored,
      failure(422, 'Invalid', 'invalid', [cause]),
      profile(),
    );
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /true +false\n[^]*image version changes \(10\.1\.0 to 11\.0\.0[^]*zones: Required value: pick one \(SERVER\)/,
    );
  });

  it('treats a missing permission as an error, not as an admission verdict', async () => {
    const denied = failure(
      403,
      'Forbidden',
      'User "ci" cannot update resource "shoots" in API group "core.gardener.cloud"',
    );
    expect(await impact(stored, denied)).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('verbs: ["update"]'),
    });
  });

  it.each([{}, { code: 403 }])(
    'reports no admission verdict when a proxy answers %j',
    async (answer) => {
      expect(await impact(stored, answer)).toMatchObject({ code: 1, stdout: '' });
    },
  );

  it('says when the cluster is not a garden', async () => {
    expect((await impact()).stderr).toContain('use the kubeconfig of the garden');
  });
});

it.each([
  [
    'shoots "a" is forbidden: spec.region: Unsupported value: "x"',
    ['spec.region|NotSupported|Unsupported value: "x"'],
  ],
  [
    'forbidden: [spec.a[0].b: Invalid value: [1, 2], spec.c: Forbidden: no]',
    ['spec.a[0].b|Invalid|Invalid value: [1, 2]', 'spec.c|Forbidden|Forbidden: no'],
  ],
  ['quota exceeded', ['Shoot|Invalid|quota exceeded']],
])('finds the fields in %j', (message, errors) => {
  expect(
    parseRefusal({ code: 403, message, causes: [] })?.map(({ field, type, detail }) =>
      [field, type, detail].join('|'),
    ),
  ).toEqual(errors);
});

it('next reads the Shoot and its profile from the garden', async () => {
  const { stdout, requests } = await withGarden(
    [stored, profile()],
    'next',
    'shop',
    '-n',
    'garden-dev',
  );
  expect(requests.map(({ line }) => line).join()).toMatch(
    /^GET .*garden-dev\/shoots\/shop.*,GET .*cloudprofiles\/metal/,
  );
  expect(stdout).toMatch(/^a +os +10\.1\.0 +11\.0\.0/m);
});
