import { describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import {
  checkStructure,
  planUpdatePath,
  validateCloudProfile,
  validateMachineDeployment,
} from '../src/index.js';
import {
  runAdmissionRules,
  defaultMachineImages,
  runCreateRules,
  runUpdateRules,
} from '../src/internal.js';
import { cloudProfile, inPlacePool, shoot } from './builders.js';

const tenMegabytes = 10 * 1024 * 1024;
const oneMegabyte = 1024 * 1024;
/** Texts that make a pattern with two ways to match try them all. */
const texts: readonly (readonly [string, string])[] = [
  ['letters', 'x'.repeat(tenMegabytes)],
  ['digits', '1'.repeat(oneMegabyte)],
  ['numbers with dots', '1.'.repeat(oneMegabyte / 2)],
  ['a version that never ends', `1.2.3-${'a.'.repeat(oneMegabyte / 2)}`],
  ['a duration that never ends', '1h'.repeat(tenMegabytes / 2)],
  ['blanks and separators', ' ;'.repeat(oneMegabyte / 2)],
  ['the letter v', 'v'.repeat(oneMegabyte)],
];
const pending = { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a', 'b'] } } };

describe('texts of one and of ten megabytes', () => {
  it.each(texts)('%s: every complaint has a path and short words', (_, text) => {
    const pool = inPlacePool({
      name: 'a',
      updateStrategy: text,
      maxSurge: text,
      volume: { size: text },
      kubernetes: { version: text },
      machine: { type: text, image: { name: text, version: text } },
      machineControllerManager: { inPlaceUpdateTimeout: text },
    });
    const locked = (cpu: string) =>
      inPlacePool({
        name: 'b',
        kubernetes: { kubelet: { kubeReserved: { cpu } } },
        machineControllerManager: { inPlaceUpdateTimeout: cpu },
      });
    const given = shoot({
      version: text,
      pools: [pool, inPlacePool({ name: text }), locked(text)],
      operation: text,
      status: pending,
    });
    const profile = cloudProfile([
      {
        version: text,
        expirationDate: text,
        kubeletVersionConstraint: text,
        inPlaceUpdates: { supported: true, minVersionForUpdate: text },
      },
    ]);
    const at = { kubernetes: text, image: { name: 'gardenlinux', version: text } };
    const errors = [
      ...runUpdateRules(shoot({ pools: [inPlacePool(), locked(`1${text}`)] }), given),
      ...runUpdateRules(
        shoot({ pools: [locked(`1${text}`)] }),
        shoot({ pools: [locked(text)], status: pending }),
      ),
      ...runCreateRules(given),
      ...runAdmissionRules({ operation: 'create', shoot: given, cloudProfile: profile }),
      ...validateCloudProfile(profile),
      ...validateMachineDeployment({
        spec: { strategy: { type: text, inPlaceUpdate: { maxSurge: text } } },
      } as never),
      ...checkStructure('Shoot', given),
    ];
    planUpdatePath({
      now: new Date(0),
      current: at,
      target: { ...at, kubernetes: '1.33.2' },
      cloudProfile: profile,
    });
    expect(errors.length).toBeGreaterThan(0);
    expect(errors.filter(({ field, detail }) => field === '' || detail.length > 1000)).toEqual([]);
  });
});

describe('an operation annotation that no API server would store', () => {
  it.each([
    ['separators', ';'.repeat(tenMegabytes), ['V-SHOOT-27']],
    ['one operation again and again', 'reconcile;'.repeat(oneMegabyte), []],
    ['pools without a name', `rollout-workers=${','.repeat(tenMegabytes)}`, ['V-SHOOT-29']],
  ])('%s: is read as far as one may be long', (_, operation, rules) => {
    const errors = runCreateRules(
      shoot({ pools: [inPlacePool({ updateStrategy: 'AutoRollingUpdate' })], operation }),
    );
    expect([...new Set(errors.map(({ rule }) => rule))]).toEqual(rules);
    expect(errors.length).toBeLessThan(600_000);
  });
});

describe('a hundred thousand pools', () => {
  it('are all asked', () => {
    const pool = inPlacePool();
    const pools = Array.from({ length: 100_000 }, (_, index) => ({
      ...pool,
      name: `pool-${index}`,
    }));
    const old = shoot({ pools });
    const current = shoot({
      pools: pools.map((each) => ({ ...each, updateStrategy: 'AutoRollingUpdate' })),
    });
    expect(runUpdateRules(old, current).filter(({ rule }) => rule === 'V-SHOOT-04')).toHaveLength(
      100_000,
    );
    expect(runCreateRules(current, { featureGates: { InPlaceNodeUpdates: true } })).toEqual([]);
    expect(checkStructure('Shoot', current)).toEqual([]);
  });
});

describe('two thousand pools of two thousand machine types', () => {
  it('find theirs without a search for each', () => {
    let reads = 0;
    const names = Array.from({ length: 2_000 }, (_, index) => `type-${index}`);
    const machineTypes = names.map((name) => ({
      get name() {
        reads += 1;
        return name;
      },
      architecture: 'arm64',
    }));
    const profile = cloudProfile([{ version: '1.0.0', architectures: ['arm64'] }], {
      machineTypes,
    });
    const machine = (type: string) => ({ type, image: { name: 'gardenlinux', version: '1.0.0' } });
    const given = shoot({ pools: names.map((name) => ({ name, machine: machine(name) })) });
    expect(runAdmissionRules({ operation: 'create', shoot: given, cloudProfile: profile })).toEqual(
      [],
    );
    expect(defaultMachineImages({ shoot: given, cloudProfile: profile }).errors).toEqual([]);
    expect(reads / names.length).toBeLessThan(20);
  });
});

describe('two long lists', () => {
  const many = <T>(count: number, create: (index: number) => T): T[] =>
    Array.from({ length: count }, (_, index) => create(index));
  const again = (operation: string, times: number): string =>
    many(times, () => operation).join(';');

  it.each([
    [1, 1],
    [3, 3],
    [1000, 3],
  ])('%i rollouts of all pools refuse each pool %i times in each annotation', (times, reported) => {
    const operation = again('rollout-workers=*', times);
    const pools = many(20, (index) => inPlacePool({ name: `p${index}` }));
    const errors = runCreateRules(shoot({ pools, operation, maintenanceOperation: operation }));
    expect(errors.filter(({ rule }) => rule === 'V-SHOOT-29').length).toBe(2 * 20 * reported);
  });

  it.each([
    [
      'pools',
      'rollout-workers=a',
      (read: PropertyDescriptor) => ({
        pools: [Object.defineProperty(inPlacePool(), 'controlPlane', read)],
      }),
    ],
    [
      'encrypted resources',
      'rotate-credentials-start',
      (read: PropertyDescriptor) => ({
        kubernetes: { kubeAPIServer: Object.defineProperty({}, 'encryptionConfig', read) },
      }),
    ],
  ])('%s are not read again for each operation', (_, operation, partWith) => {
    let reads = 0;
    runCreateRules(
      shoot({
        ...partWith({
          get: () => {
            reads += 1;
          },
        }),
        operation: again(operation, 1000),
      }),
    );
    expect(reads).toBeLessThan(100);
  });

  it.each(['V-ADM-06', 'V-ADM-14'])('the errors of %s share one list of what is offered', (id) => {
    const offers = {
      kubernetes: { versions: [{ version: '1.33.2' }] },
      regions: [{ name: 'r', zones: [{ name: 'z' }] }],
    };
    const pools = many(5, (index) =>
      inPlacePool({ name: `p${index}`, zones: ['y'], kubernetes: { version: '1.33.1' } }),
    );
    const request = {
      shoot: shoot({ pools, spec: { region: 'r' } }),
      cloudProfile: cloudProfile([{ version: '1.0.0' }], offers),
    };
    const lists = runAdmissionRules({ operation: 'create', ...request }).flatMap(
      ({ rule, params }) => (rule === id ? [params['offered']] : []),
    );
    expect([lists.length, new Set(lists).size]).toEqual([5, 1]);
  });
});

describe('YAML anchors', () => {
  /**
   * Nine aliases of the level below on each of nine levels: small as a graph, endless as a tree.
   */
  const laughs = [
    'x0: &x0 { a: 1 }',
    ...Array.from({ length: 9 }, (_, level) => {
      const alias = `*x${level}`;
      return `x${level + 1}: &x${level + 1} { ${Array.from({ length: 9 }, (_unused, index) => `k${index}: ${alias}`).join(', ')} }`;
    }),
  ].join('\n');
  const read = (): Readonly<Record<string, unknown>> =>
    parse(laughs, { maxAliasCount: -1 }) as Readonly<Record<string, unknown>>;

  it('are followed once, however many ways lead there', () => {
    const of = () =>
      shoot({
        pools: [inPlacePool({ volume: { size: '50Gi', more: read()['x9'] } })],
        status: pending,
      });
    expect(runUpdateRules(of(), of()).map(({ rule }) => rule)).toEqual([]);
  });

  it('of one pool used twice are two pools of one name', () => {
    const text = `
spec:
  kubernetes: { version: 1.33.2 }
  provider:
    workers:
      - &pool { name: a, machine: { type: m, image: { name: i, version: 1.0.0 } }, maxSurge: 1 }
      - *pool
`;
    expect(runCreateRules(parse(text)).map(({ rule, field }) => `${rule} ${field}`)).toEqual([
      'V-SHOOT-36 spec.provider.workers[1].name',
    ]);
  });
});
