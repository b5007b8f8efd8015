import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { runningOs } from '../src/plan/os-version.js';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from './fixture.js';

const release = (name: string, id: string): string => `PRETTY_NAME="${name}"\nVERSION_ID="${id}"\n`;

function matches(osRelease: string, versions: string, osVersionField?: string): string {
  const isWanted = (wanted: string): boolean =>
    Reflect.get(runningOs(wanted, { osRelease, osVersionField }), 'isWanted') === true;
  return versions.split(' ').filter(isWanted).join(' ');
}

describe('the running system', () => {
  it.each([
    ['Garden Linux 1877.3', '', '1877.3 1877.3.0 1877.x 1877.3.0-dev', '1877.3.1 1877.30 latest'],
    ['Ubuntu 24.04.2 LTS', '24.04', '24.04 24.4.2 24.04.2 24.04.0', '24.04.1 24.04.3'],
    ['SUSE Linux Enterprise Server 15 SP6', '15.6', '15.6 15.6.0 15', '15.0 15.0.0 15.7'],
    [
      'Fedora CoreOS 41.20250105.3.0',
      '41',
      '41.20250105.3.0 41',
      '41.20250105.3.1 41.20250201.3.0',
    ],
    ['Alpine Linux v3.21', '3.21.4', '3.21.4 3.21', '3.21.0 3.21.5'],
    ['Alpine Linux edge', '3.22.0_alpha1', '3.22.0_alpha1 3.22', '3.22.0 3.22.0_alpha2'],
    ['VMware Photon OS/Linux', '5.0', '5.0 5.0.0', '5.0.1 5.0-2'],
    ['CoreOS 416.94.2', '4.16', '416.94.2 4.16', '416.94.3 4.17'],
  ])('%s with VERSION_ID %j is %s, and not %s', (name, id, wanted, others) => {
    expect(matches(release(name, id), `${wanted} ${others}`)).toBe(wanted);
  });

  it.each([
    'VERSION_ID=5.1',
    "VERSION_ID='5.1'",
    'VERSION_ID="v5.1"\r\n',
    'VERSION_ID=4\nVERSION_ID=5.1\n#VERSION_ID=4\nOLD_VERSION_ID=4',
  ])('%j is 5.1', (text) => expect(matches(text, '4 5.1')).toBe('5.1'));

  it.each([
    ['IMAGE_VERSION', 'IMAGE_VERSION=7.1-2', '7.1-2 7'],
    ['BUILD_ID', 'BUILD_ID=7abc', '7abc'],
    ['BUILD_ID', 'BUILD_ID=abc', 'abc'],
    ['VERSION_ID', '', '2'],
    ['PRETTY_NAME', '', '1'],
    ['IMAGE_VERSION', '', ''],
  ])('is read only from the field %s in %j', (field, line, wanted) => {
    expect(
      matches(`${release('Linux 1', '2')}${line}`, '1 2 7.1-2 7.1-3 7.1 7 7abc 7def abc', field),
    ).toBe(wanted);
  });
});

describe('an update', () => {
  const sles = (pack: number): string => release(`SLES 15 SP${pack}`, `15.${pack}`);
  const coreOs = (version: string): string => release(`Fedora CoreOS ${version}`, '41');
  const image = (version: string): string =>
    `${release('Debian 12', '12')}IMAGE_VERSION=${version}\n`;
  const updates: [string, string, string, string, { osVersionField?: string }][] = [
    ['15.5', '15.6', sles(5), sles(6), {}],
    ['15.6', '15.0', sles(6), release('SLES 15', '15'), {}],
    [
      '24.04.2',
      '24.04.0',
      release('Ubuntu 24.04.2', '24.04'),
      release('Ubuntu 24.04', '24.04'),
      {},
    ],
    [
      '24.04.1',
      '24.04.0',
      release('Ubuntu 24.04.2', '24.04'),
      release('Ubuntu 24.04', '24.04'),
      {},
    ],
    [
      '22.04.0',
      '24.04.0',
      release('Ubuntu 22.04.5', '22.04'),
      release('Ubuntu 24.04.2', '24.04'),
      {},
    ],
    ['41.1.3.0', '41.1.3.1', coreOs('41.1.3.0'), coreOs('41.1.3.1'), {}],
    ['2.0', '3.0', release('Appliance 2.0', '3.0'), release('Appliance 3.0', '3.0'), {}],
    ['1.0', '3.0', release('Appliance 2.1', '3.0'), release('Appliance 3.0', '3.0'), {}],
    ['1.1', '3.0', release('Appliance 2.1.5', '3.0'), release('Appliance 3.0.1', '3.0'), {}],
    ['4.15', '4.16', release('CoreOS 415.92.1', '4.15'), release('CoreOS 416.94.2', '4.16'), {}],
    [
      '4.19',
      '5.0',
      release('CoreOS 419.96.1', '4.19'),
      release('CoreOS 500.98.2', '5.0'),
      { osVersionField: 'VERSION_ID' },
    ],
    ['12.0-1', '12.0-2', image('12.0-1'), image('12.0-2'), { osVersionField: 'IMAGE_VERSION' }],
  ];

  describe.each([
    ['succeeds on the new system', false, ['successful', undefined]],
    ['fails after a rollback', true, ['failed', 'OS_ROLLED_BACK']],
  ])('%s', (_, rollsBack, result) => {
    it.each(updates)('from %s to %s', async (from, to, before, after, settings) => {
      const booted = rollsBack ? before : after;
      const memory = await settledNode(config({ os: from }), {
        osRelease: before,
        command: (_request, node) => {
          node.setOsRelease(booted);
          node.reboot('boot-2');
          node.setNode((old) => ({
            ...old,
            status: { ...old?.status, nodeInfo: { osImage: booted.split('"')[1]! } },
          }));
          return { exitCode: 0, output: '' };
        },
      });
      memory.setSecret(secretOf(config({ os: to })));
      await runUntilIdle(memory, settings);
      expect(annotationsOf(memory)[marks.heldBack]).toMatch(/^operating system/u);
      makeReady(memory);
      await runUntilIdle(memory, settings);
      expect([
        labelsOf(memory)[marks.updateResult],
        annotationsOf(memory)[marks.updateFailedReason]?.split(':')[0],
      ]).toEqual(result);
      expect(memory.commands).toHaveLength(1);
    });
  });

  it.each([
    ['12.8.0', '12.9.0', release('Debian 12', '12'), true],
    ['1.0', '3.0', release('Appliance 2.1', '3.0'), true],
    ['15.5.0', '15.6.0', sles(5), false],
    ['1.0', '1.0.1', 'PRETTY_NAME="Linux 1.0"', false],
  ])('from %s to %s on %j points to osVersionField: %s', async (from, to, osRelease, points) => {
    const memory = await settledNode(config({ os: from }), {
      osRelease,
      command: (_request, node) => {
        node.reboot('boot-2');
        return { exitCode: 0, output: '' };
      },
    });
    const mentions = (mark: string) => annotationsOf(memory)[mark]?.includes('osVersionField');
    memory.setSecret(secretOf(config({ os: to })));
    await runUntilIdle(memory);
    expect(mentions(marks.heldBack)).toBe(points);
    makeReady(memory);
    await runUntilIdle(memory);
    expect(mentions(marks.updateFailedReason)).toBe(points);
  });

  it.each([
    ['OS_VERSION_NOT_FOUND', '2.0', { osVersionField: 'IMAGE_VERSION' }],
    ['OS_VERSION_INCOMPARABLE', 'latest', {}],
  ])('is held back with %s', async (code, os, settings) => {
    const memory = await settledNode();
    memory.setSecret(secretOf(config({ os })));
    await runUntilIdle(memory, settings);
    expect(annotationsOf(memory)[marks.heldBack]).toContain(code);
  });
});
