import { describe, expect, it } from '@jest/globals';
import { createManualClock, KubeError, type KubeObject } from '@gardener-inplace/kube-runtime';
import { describeStartFailure } from '@gardener-inplace/kube-runtime/internal';
import { checkAccess } from '../src/check-access.js';

interface Review {
  readonly spec: {
    readonly resourceAttributes: {
      readonly verb: string;
      readonly resource: string;
      readonly namespace?: string;
    };
  };
}

/** A server that allows what is not named, as `verb resource`. */
const without = (...rights: readonly string[]) => ({
  create: (async (_: unknown, review: KubeObject) => {
    const { verb, resource } = (review as unknown as Review).spec.resourceAttributes;
    return { status: { allowed: !rights.includes(`${verb} ${resource}`) } };
  }) as never,
});
const unreachable = {
  create: (() =>
    Promise.reject(
      new KubeError({ code: 0, reason: 'ClientNetwork', message: 'ECONNREFUSED' }),
    )) as never,
};

async function check(
  control: ReturnType<typeof without>,
  target: ReturnType<typeof without>,
  clock = createManualClock(),
  policy = {},
) {
  const warned: unknown[] = [];
  const log = {
    warn: ({ clusterOf }: object & { readonly clusterOf?: string }) => {
      if (clusterOf) warned.push(clusterOf);
    },
  };
  const told = checkAccess({
    control,
    target,
    namespace: 'shoot--dev--demo',
    policy,
    log: log as never,
    clock,
  }).then(() => 'nothing', describeStartFailure);
  await clock.advance(600_000);
  return { told: await told, warned };
}

it('needs the right to get the Secrets of checks and hooks, in the cluster with the nodes', async () => {
  const policy = { hooks: [{ name: 'chat', secret: 'ops/chat' }] };
  expect((await check(without('get secrets'), without(), undefined, policy)).told).toBe('nothing');
  expect((await check(without(), without('get secrets'), undefined, policy)).told).toMatch(
    /may not get secrets.*chat.* in namespace ops/,
  );
});

describe('rights that are missing are told before the controller begins', () => {
  it('those with the machines and those with the nodes at once, each with the rule that grants it', async () => {
    const { told } = await check(without('delete machines'), without('watch nodes', 'list pods'));
    expect(told.split('\n')).toEqual([
      'ACCESS_MISSING: API server: may not delete machines of machine.sapcloud.io in namespace shoot--dev--demo',
      '  help: bind a Role in namespace shoot--dev--demo with the rules [{"apiGroups":["machine.sapcloud.io"],"resources":["machines"],"verbs":["delete"]}]',
      'ACCESS_MISSING: API server: may not watch nodes; list pods',
      '  help: bind a ClusterRole with the rules [{"apiGroups":[""],"resources":["nodes"],"verbs":["watch"]},{"apiGroups":[""],"resources":["pods"],"verbs":["list"]}]',
    ]);
  });

  it('those with the nodes where the server with the machines is unreachable, which is waited for', async () => {
    const { told, warned } = await check(unreachable, without('watch nodes'));
    expect(told).toMatch(/^ACCESS_MISSING: API server: may not watch nodes\n/);
    expect(warned).toEqual(['machines']);
  });

  it('and nothing where a server is unreachable', async () => {
    expect(await check(without(), unreachable)).toEqual({ told: 'nothing', warned: ['nodes'] });
    expect(await check(without(), without())).toEqual({ told: 'nothing', warned: [] });
  });

  it.each([
    [
      'those of a server that is back within two minutes',
      119,
      { told: expect.stringContaining('may not watch nodes'), warned: [] },
    ],
    [
      'and nothing if it takes longer, so that the controller starts',
      121,
      { told: 'nothing', warned: ['nodes'] },
    ],
  ])('%s', async (_, seconds, outcome) => {
    const clock = createManualClock();
    const restarting = { ...unreachable };
    clock.startTimer(seconds * 1000, () => Object.assign(restarting, without('watch nodes')));
    expect(await check(without(), restarting, clock)).toEqual(outcome);
  });
});
