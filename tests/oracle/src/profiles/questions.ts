// Profiles that are sound but for a slip here and there, so that both verdicts are common and a
// slip is rarely hidden by another.
import type { Random } from '../harness/random.js';
import type { Json } from '../validation/json.js';
import { anyVersion } from '../validation/version-texts.js';

export interface Change {
  readonly profile: Json;
  readonly old?: Json;
  readonly parent?: Json;
}

const times = [
  '2019-01-01',
  '2020-01-01',
  '2021-01-01',
  '2097-01-01',
  '2098-01-01',
  '2099-01-01',
].map((day) => `${day}T00:00:00Z`);
const stages = ['preview', 'supported', 'deprecated', 'expired'];
const oddStages = [...stages, 'unavailable', 'Supported', ''];
const constraints = [
  '>= 1.26',
  '>=1.33, <1.36',
  '~1.33 || ^1.34.x',
  '1.30 - 1.35',
  '*',
  '!= v1.33.1-rc.1',
  '=> 1.2 =< 3',
];
const oddConstraints = [
  '',
  'latest',
  '>= 1.26,',
  '>=1.26<1.30',
  '1.2.3.4',
  '>> 1',
  '>= 1.26 ||',
  '1.30-1.35',
  '>= 1.26 and < 1.30',
  '== 1.33',
];
const oddNames = ['', 'garden linux', 'a/b', '-x', 'gardenlinux', 'x'.repeat(64)];

/** @param rate the probability of each slip */
function drawing(random: Random, rate: number) {
  const slip = <T>(usual: T, odd: () => T): T => (random.chance(rate) ? odd() : usual);
  const sometimes = (probability: number, name: string, make: () => unknown): Json =>
    random.maybe(probability, name, make) as Json;

  function lifecycle(mayExpire: boolean): readonly Json[] {
    const chosen = random.some(mayExpire ? stages : stages.slice(0, 3), 0.6);
    const starts = chosen.map(() => random.pick(times)).sort();
    return chosen.map((classification, index) => ({
      classification: slip(classification, () => random.pick(oddStages)),
      ...sometimes(index === 0 ? 0.5 : 1 - rate, 'startTime', () =>
        slip(starts[index], () => random.pick(times)),
      ),
    }));
  }

  /** Only the first of a list is supported, and that one does not expire. */
  function life(isFirst: boolean): Json {
    const classification = () =>
      slip(random.pick(isFirst ? stages.slice(0, 3) : ['preview', 'deprecated']), () =>
        random.pick(oddStages),
      );
    const plain = (probability: number): Json => ({
      ...sometimes(probability, 'classification', classification),
      ...sometimes(isFirst ? rate : probability, 'expirationDate', () => random.pick(times)),
    });
    return random.chance(0.25)
      ? { ...plain(rate), lifecycle: lifecycle(!isFirst || random.chance(rate)) }
      : plain(0.6);
  }

  const architecture = (offered: readonly string[]): string =>
    slip(random.pick(offered), () => random.pick(['amd64', 'arm64', 'x86']));
  const flavor = (offered: readonly string[]): Json => ({
    ...sometimes(offered.length > 1 ? 1 - rate : 0.5, 'architecture', () =>
      slip([architecture(offered)], () => ['amd64', 'arm64']),
    ),
    ...sometimes(rate, random.pick(['boot', 'other']), () => [random.pick(['uefi', 'bios'])]),
  });
  const cri = (): Json => ({
    name: slip('containerd', () => 'docker'),
    ...sometimes(0.2, 'containerRuntimes', () =>
      slip(['gvisor'], () => random.list(3, () => random.pick(oddNames))).map((type) => ({ type })),
    ),
  });

  /** @param offered the architectures among the capabilities, if there are some */
  const imageVersion = (
    version: string,
    index: number,
    offered: readonly string[] | undefined,
    fieldProbability: number,
  ): Json => ({
    version: slip(version, () =>
      random.chance(0.5) ? anyVersion(random) : random.pick(['1592.4.0', '1592.4', 'v1592.3.1']),
    ),
    ...life(index === 0),
    ...sometimes(fieldProbability, 'cri', () => slip([cri()], () => random.list(2, cri))),
    ...sometimes(offered ? rate * 5 : fieldProbability, 'architectures', () => [
      architecture(offered ?? ['amd64', 'arm64']),
    ]),
    ...sometimes(offered ? 1 - rate * 5 : rate, 'capabilityFlavors', () => [
      flavor(offered ?? ['amd64']),
    ]),
    ...sometimes(0.2, 'kubeletVersionConstraint', () =>
      slip(random.pick(constraints), () => random.pick(oddConstraints)),
    ),
    ...sometimes(0.6, 'inPlaceUpdates', () => ({
      supported: true,
      minVersionForUpdate: slip('1443.0.0', () => anyVersion(random)),
    })),
  });

  const image = (
    name: string,
    versions: readonly string[],
    offered: readonly string[] | undefined,
    fieldProbability = 0.5,
  ): Json => ({
    name: slip(name, () => random.pick(oddNames)),
    ...sometimes(fieldProbability, 'updateStrategy', () =>
      slip(random.pick(['patch', 'minor', 'major']), () => 'always'),
    ),
    versions: slip(versions, () => []).map((version, index) =>
      imageVersion(version, index, offered, fieldProbability),
    ),
  });

  function profile(offered: readonly string[] | undefined): Json {
    const versions = slip(['1.36.2', '1.36.1', '1.35.4'], () => []).map((version, index) => ({
      version: slip(version, () =>
        random.pick([
          '1.36.2',
          '1.35.x',
          'v1.35.4',
          '1.35',
          '1.37.0-rc.1',
          '',
          '1.37.0',
          '1.036.2',
        ]),
      ),
      ...life(index === 0),
    }));
    const capabilities = {
      machineCapabilities: [
        { name: 'architecture', values: offered },
        { name: 'boot', values: ['uefi'] },
      ],
    };
    return {
      metadata: { name: 'metal', resourceVersion: '1' },
      spec: {
        type: 'local',
        regions: [{ name: 'somewhere' }],
        machineTypes: [
          {
            name: 'small',
            cpu: '1',
            gpu: '0',
            memory: '1Gi',
            ...(offered && { capabilities: { architecture: ['amd64'] } }),
          },
        ],
        ...(offered && capabilities),
        kubernetes: { versions },
        machineImages: slip(
          [
            image('gardenlinux', ['1592.4.0', '1592.3.1', '1592.3.0'], offered),
            image('flatcar', ['4.1.0'], offered),
          ],
          () => [],
        ),
      },
    };
  }

  const override = (version: string): Json => ({
    version,
    ...(random.chance(0.3)
      ? { lifecycle: lifecycle(true) }
      : sometimes(1 - rate * 3, 'expirationDate', () =>
          random.pick(times.slice(random.chance(0.8) ? 3 : 0)),
        )),
    ...sometimes(rate, 'classification', () => random.pick(stages)),
  });

  function namespaced(offered: readonly string[] | undefined): Json {
    const added = random.some(
      ['1592.5.0', '1592.4.1', '1592.3.0'].slice(
        0,
        slip(2, () => 3),
      ),
      0.3,
    );
    const versions = [
      ...random.some(['1592.4.0', '1592.3.1'], 0.4).map(override),
      ...added.map((each, index) => imageVersion(each, index, offered, 1 - rate)),
    ];
    const inherited = {
      name: 'gardenlinux',
      versions,
      ...sometimes(0.1, 'updateStrategy', () => 'minor'),
    };
    const kubernetes = random
      .some(['1.36.1', '1.35.4', ...slip([], () => ['1.36.2', '1.34.0', '1.35.4'])], 0.5)
      .map(override);
    return {
      metadata: { name: 'ours', namespace: 'garden-dev', resourceVersion: '1' },
      spec: {
        parent: { kind: 'CloudProfile', name: 'metal' },
        ...sometimes(0.6, 'kubernetes', () => ({ versions: kubernetes })),
        machineImages: [
          ...random.some([inherited], 0.8),
          ...random.some([image('own', ['2.0.0', '1.0.0'], offered, 1 - rate)], 0.3),
        ],
      },
    };
  }
  return { profile, namespaced };
}

const architectures = (random: Random) =>
  random.pick([undefined, undefined, ['amd64'], ['amd64', 'arm64']]);

export function askProfile(random: Random): Change {
  const offered = architectures(random);
  const profile = drawing(random, random.pick([0.002, 0.01, 0.04])).profile(offered);
  if (random.chance(0.5)) return { profile };
  const old = drawing(random, 0).profile(random.chance(0.8) ? offered : architectures(random));
  return { profile, old };
}

/** @param isSound whether Gardener would have stored this parent */
export function askNamespaced(random: Random, isSound: (change: Change) => boolean): Change {
  const offered = architectures(random);
  const sound = drawing(random, 0);
  let parent = sound.profile(offered);
  while (!isSound({ profile: parent })) parent = sound.profile(offered);
  const profile = drawing(random, random.pick([0.002, 0.01, 0.04])).namespaced(offered);
  if (random.chance(0.5)) return { profile, parent };
  // The plugin skips an update that changes nothing.
  const old = random.chance(0.3)
    ? { ...profile, metadata: { ...(profile['metadata'] as Json), labels: { old: '' } } }
    : sound.namespaced(offered);
  return { profile, parent, old };
}
