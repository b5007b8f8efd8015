import { describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { withFixtures } from '../fixtures.js';
import { lines } from '../run-command.js';

const path = (from: string, to: string, ...words: readonly string[]) =>
  withFixtures([
    'path',
    '--cloudprofile',
    'cloudprofile.yaml',
    '--from',
    from,
    '--to',
    to,
    ...words,
  ]);

describe('path', () => {
  it('goes minor by minor, image and Kubernetes at once where that is allowed', async () => {
    expect(await path('1.31.8,gardenlinux:1443.8.0', '1.33.1,gardenlinux:1592.2.0')).toEqual({
      code: 0,
      stdout: lines(
        'STEP   KUBERNETES   IMAGE                  CHANGES            ALLOWED',
        '1      1.32.4       gardenlinux:1592.2.0   kubernetes,image   true',
        '2      1.33.1       gardenlinux:1592.2.0   kubernetes         true',
      ),
      stderr: expect.stringContaining('no Shoot was given, so these were not checked'),
    });
  });

  it.each([
    ['-f shoot.yaml --to 1.32', 'gardenlinux:1443.8.0', '1.32.4'],
    ['-f shoot.yaml demo --pool hand --to gardenlinux:1592.2.0', 'gardenlinux:1592.2.0', '1.31.8'],
    [
      '-f shoot.yaml --from 1.32.4 --to v1.33.1,gardenlinux:1592.2.0',
      'gardenlinux:1592.2.0',
      '1.33.1',
    ],
    ['--from 1.31.8,gardenlinux:1443.8.0 --to 1.32.4', 'gardenlinux:1443.8.0', '1.32.4'],
    ['--from 1.31.8 --to 1.32.4', '<none>', '1.32.4'],
  ])('keeps what is left out of %s', async (words, image, kubernetes) => {
    const { code, stdout } = await withFixtures([
      'path',
      '--cloudprofile',
      'cloudprofile.yaml',
      ...words.split(' '),
    ]);
    const [, ...steps] = stdout.trimEnd().split('\n');
    expect([code, steps.map((step) => step.split(/ +/).slice(1, 3))]).toEqual([
      0,
      [[kubernetes, image]],
    ]);
  });

  it.each([
    ['--from 1.31.8 --to gardenlinux:1592.2.0', 'the current image version is unknown'],
    ['--from gardenlinux:1443.8.0 --to 1.32.4', 'the current Kubernetes version is unknown'],
    ['--from 1.31.8, --to 1.32.4', 'is not a version'],
    ['--from 1.31.8 --to gardenlinux', 'is not a version'],
    ['-f shoot.yaml --pool hnad --to 1.32', 'did you mean hand?'],
    ['-f - --to 1.32', 'choose one with --pool: a, b'],
  ])('does not guess at %s', async (words, message) => {
    const pool = (name: string, version: string) => ({
      name,
      minimum: 1,
      maximum: 1,
      updateStrategy: 'AutoInPlaceUpdate',
      machine: { type: 'm', image: { name: 'gardenlinux', version } },
    });
    const provider = { type: 'metal', workers: [pool('a', '1443.8.0'), pool('b', '1592.2.0')] };
    const stdin = JSON.stringify({
      kind: 'Shoot',
      spec: { region: 'dc-west', kubernetes: { version: '1.31.8' }, provider },
    });
    const outcome = await withFixtures(
      ['path', '--cloudprofile', 'cloudprofile.yaml', ...words.split(' ')],
      { stdin },
    );
    expect(outcome).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(message) });
  });

  it('marks versions that have expired', async () => {
    const kubernetes =
      '{versions: [{version: 1.32.4, expirationDate: "2020-01-01T00:00:00Z"}, {version: 1.33.1}]}';
    const images = '[{name: os, versions: [{version: 1.0.0}]}]';
    const profile = `{kubernetes: ${kubernetes}, machineImages: ${images}}`;
    const stdin = `kind: NamespacedCloudProfile\nmetadata: {name: own}\nspec: {}\nstatus:\n  cloudProfileSpec: ${profile}\n`;
    const words = [
      'path',
      '--cloudprofile',
      '-',
      '--from',
      '1.31.8,os:1.0.0',
      '--to',
      '1.33.1,os:1.0.0',
    ];
    expect(await withFixtures(words, { stdin })).toMatchObject({
      code: 0,
      stdout: lines(
        'STEP   KUBERNETES         IMAGE      CHANGES      ALLOWED',
        '1      1.32.4 (expired)   os:1.0.0   kubernetes   true',
        '2      1.33.1             os:1.0.0   kubernetes   true',
      ),
    });
  });

  it('says why there is no way, and fails', async () => {
    const { code, stdout } = await path(
      '1.32.4,gardenlinux:1592.2.0',
      '1.31.8,gardenlinux:1443.8.0',
    );
    expect(code).toBe(1);
    const [chain, reasons] = stdout.split('\n\n');
    expect(chain).toBe(
      'STEP   KUBERNETES   IMAGE                  CHANGES            ALLOWED\n1      1.31.8       gardenlinux:1443.8.0   kubernetes,image   false',
    );
    expect(reasons).toMatch(
      /^There is no allowed upgrade path\. This one breaks the fewest rules:\n  step 1: .* \(V-SHOOT-10\)\n  step 1: .* \(V-SHOOT-15\)\n$/,
    );
  });

  it('has nothing to do where both are the same', async () => {
    expect(await path('1.31.8,gardenlinux:1443.8.0', '1.31.8,gardenlinux:1443.8.0')).toMatchObject({
      code: 0,
      stdout: 'Already at the target versions.\n',
    });
  });

  it('is YAML for programs', async () => {
    const { stdout } = await path(
      '1.31.8,gardenlinux:1443.8.0',
      '1.32.4,gardenlinux:1443.8.0',
      '-o',
      'yaml',
    );
    expect(parse(stdout)).toEqual({
      possible: true,
      steps: [
        {
          kubernetes: '1.32.4',
          image: { name: 'gardenlinux', version: '1443.8.0' },
          changes: ['kubernetes'],
          rulesBroken: [],
        },
      ],
      reasons: [],
      warnings: [expect.stringContaining('no Shoot')],
    });
  });

  it.each(['1.31.8,gardenlinux', ',:', '1.31.8,garden:linux:1'])(
    'does not take %j for versions',
    async (from) => {
      expect(await path(from, '1.32.4,gardenlinux:1443.8.0')).toEqual({
        code: 1,
        stdout: '',
        stderr: lines(
          `error: "${from}" is not a version or a pair of versions (USAGE)`,
          '  where: kubectl inplace path --from',
          '  help: write KUBERNETES, IMAGE:VERSION or both, for example 1.31.1,gardenlinux:1592.1.0',
        ),
      });
    },
  );

  it('says when the file contains something else', async () => {
    expect(
      (
        await withFixtures([
          'path',
          '--cloudprofile',
          'shoot.yaml',
          '--from',
          '1,a:1',
          '--to',
          '1,a:1',
        ])
      ).stderr,
    ).toBe(
      lines(
        'error: found a Shoot, not a CloudProfile (WRONG_KIND)',
        '  where: shoot.yaml:2',
        '  help: pass a CloudProfile',
      ),
    );
  });

  it('takes a NamespacedCloudProfile as the server completes it', async () => {
    const profile = (status: string) =>
      `kind: NamespacedCloudProfile\nmetadata: {name: own}\nspec: {}\n${status}`;
    const ask = (stdin: string) =>
      withFixtures(
        ['path', '--cloudprofile', '-', '--from', '1.31.8,os:1.0.0', '--to', '1.32.4,os:1.0.0'],
        { stdin },
      );
    const versions =
      '{kubernetes: {versions: [{version: 1.32.4}]}, machineImages: [{name: os, versions: [{version: 1.0.0, inPlaceUpdates: {supported: true}}]}]}';
    expect(await ask(profile(`status:\n  cloudProfileSpec: ${versions}\n`))).toMatchObject({
      code: 0,
    });
    expect((await ask(profile(''))).stderr).toContain(
      'the NamespacedCloudProfile has no status.cloudProfileSpec yet (STRUCTURE)',
    );
  });
});
