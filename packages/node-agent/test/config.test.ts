import { describe, expect, it } from '@jest/globals';
import { buildSettings } from '../src/config/build-settings.js';
import { readAgentConfig } from '../src/index.js';

const good = { nodeName: 'node-1', server: 'http://127.0.0.1:1' };

const problemOf = (value: unknown) => {
  const reading = readAgentConfig(value);
  return reading.ok ? undefined : reading.problem;
};

describe('the config file', () => {
  it('needs a name and a server', () => {
    expect(readAgentConfig(good)).toMatchObject({
      ok: true,
      config: { nodeName: 'node-1', root: '/', tokens: [], timeouts: {} },
    });
  });

  it('takes timeouts as durations or in seconds', () => {
    expect(
      readAgentConfig({ ...good, timeouts: { poll: 0.5, reboot: '1h30m', resync: '1d' } }),
    ).toMatchObject({
      config: { timeouts: { poll: 500, reboot: 5_400_000, resync: 86_400_000 } },
    });
  });

  it('takes an unmanaged unit without a suffix for a service', () => {
    expect(readAgentConfig({ ...good, unmanagedUnits: ['containerd', 'a.timer'] })).toMatchObject({
      config: { unmanagedUnits: ['containerd', 'containerd.service', 'a.timer'] },
    });
  });

  it.each([
    ['no settings at all', 'text', '', 'must be an object, got "text"'],
    ['an unknown setting', { ...good, colour: 'red' }, 'colour', 'is not a known field'],
    [
      'a number for a text',
      { ...good, nodeName: 7 },
      'nodeName',
      'must be a lowercase DNS name, got 7',
    ],
    [
      'a text for a program',
      { ...good, systemctl: 'systemctl' },
      'systemctl',
      'must be a list of a program and its arguments, got "systemctl"',
    ],
    [
      'a token without a path',
      { ...good, tokens: [{ secretName: 'a' }] },
      'tokens[0].path',
      'is required',
    ],
    [
      'a pasted token, without quoting it',
      { ...good, tokens: 'secret' },
      'tokens',
      'must be a list',
    ],
    [
      'a list of pasted tokens, without quoting it',
      { ...good, tokens: ['secret'] },
      'tokens[0]',
      'must be an object',
    ],
    [
      'a directory for an unmanaged file',
      { ...good, unmanagedFiles: ['/a', '/etc/'] },
      'unmanagedFiles[1]',
      'must name one file',
    ],
    [
      'a pattern for an unmanaged file',
      { ...good, unmanagedFiles: ['/etc/*.conf'] },
      'unmanagedFiles[0]',
      'must name one file',
    ],
    [
      'an unknown timeout',
      { ...good, timeouts: { patience: 1 } },
      'timeouts.patience',
      'is not a known field',
    ],
    [
      'a timeout of nothing',
      { ...good, timeouts: { poll: 0 } },
      'timeouts.poll',
      'must be a duration from 1ms to 596h',
    ],
    [
      'a timeout that no timer keeps',
      { ...good, timeouts: { resync: 3e9 } },
      'timeouts.resync',
      'must be a duration from 1ms to 596h',
    ],
    [
      'a timeout that only looks known',
      { ...good, timeouts: { toString: 1 } },
      'timeouts.toString',
      'is not a known field',
    ],
    [
      'an invalid node name',
      { ...good, nodeName: 'Node 1' },
      'nodeName',
      'must be a lowercase DNS name, got "Node 1"',
    ],
    [
      'an invalid Secret name',
      { ...good, secretName: 'a/b' },
      'secretName',
      'must be a lowercase DNS name, got "a/b"',
    ],
    [
      'a server that is not a URL',
      { ...good, server: 'api' },
      'server',
      expect.stringContaining('URL'),
    ],
    [
      'a health URL with TLS',
      { ...good, kubeletHealthURL: 'https://127.0.0.1:1' },
      'kubeletHealthURL',
      'must begin with http://',
    ],
    [
      'no pause between checks',
      { ...good, health: { interval: 0 } },
      'health.interval',
      'must be a duration from 1ms to 596h',
    ],
    [
      'no way to the cluster',
      { nodeName: 'node-1' },
      'kubeconfig',
      'neither kubeconfig nor server is set',
    ],
    ['two ways', { ...good, kubeconfig: '/k' }, 'kubeconfig', 'both kubeconfig and server are set'],
    [
      "this machine's services below another root",
      { ...good, root: '/tmp/node' },
      'systemctl',
      'is required if root is not /',
    ],
  ])('is refused with %s', (_, value, path, detail) => {
    expect(problemOf(value)).toMatchObject({ path, detail });
  });

  it('is refused with all of its problems', () => {
    expect(readAgentConfig({ nodename: 'a', timeouts: { step: '-1m' } })).toMatchObject({
      problems: [{ path: 'nodename' }, { path: 'timeouts.step' }, { path: 'kubeconfig' }],
    });
  });
});

it('apiServer may be a host and port, as in a kubeconfig', () => {
  expect(
    readAgentConfig({ kubeconfig: '/kubeconfig', apiServer: 'api.example:443' }),
  ).toMatchObject({ ok: true });
});

it.each([
  ['IMAGE_VERSION', 'IMAGE_VERSION'],
  ['IMAGE VERSION', false],
])('osVersionField: %s', (osVersionField, setting) => {
  const reading = readAgentConfig({ kubeconfig: '/kubeconfig', osVersionField });
  expect(reading.ok && buildSettings(reading.config).osVersionField).toBe(setting);
});

describe('a config with inPlacePools', () => {
  it.each<[object, string[]]>([
    [{ nodeName: 'a', commandPrefix: ['nice'], timeouts: { reboot: '5m', poll: '1s' } }, []],
    [
      { secretName: 'a', health: { heartbeat: false }, timeouts: { osCommand: '1m' } },
      ['health', 'secretName', 'timeouts.osCommand'],
    ],
    [{ kubeletHealthURL: 'http://127.0.0.1:10249/healthz', timeouts: { kubeletHealth: '1m' } }, []],
    [{ inPlacePools: false, secretName: 'a' }, []],
  ])('and %j is refused at %j', (keys, paths) => {
    const reading = readAgentConfig({ inPlacePools: true, kubeconfig: '/kubeconfig', ...keys });
    expect(reading.ok ? [] : reading.problems.map(({ path }) => path).sort()).toEqual(paths);
  });
});
