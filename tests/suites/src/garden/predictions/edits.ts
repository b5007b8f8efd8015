import type { Random } from '@gardener-inplace-tests/oracle/random';
import { resources, type Shoot } from '@gardener-inplace/api';
import { createKubeClient, isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { judgeShoot } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { type Garden, outputOf } from '../cluster/garden.js';
import { imageName, member, projectNamespace } from '../cluster/project.js';
import { type Comparison, compareWithApply, storedProfile, storedShoot } from './apply.js';
import { type Edit, randomEdit, withNetwork } from './changes.js';
import {
  createProfile,
  createShoot,
  imageVersions,
  inPlaceImage,
  kubernetesVersions,
  pending,
  poolOf,
  profileOf,
  shootOf,
} from './objects.js';

const counts = { judged: 1_000, applied: 150 };

/** Each image can be reached from the three before it. */
const profile = profileOf('edits', {
  kubernetes: { versions: kubernetesVersions.map((version) => ({ version })) },
  machineImages: [
    {
      name: imageName,
      versions: imageVersions.map((version, index) =>
        inPlaceImage(version, imageVersions[index - 3]),
      ),
    },
  ],
});

const pools = [
  poolOf('auto', 'AutoInPlaceUpdate', '10.1.0'),
  poolOf('manual', 'ManualInPlaceUpdate', '10.1.0'),
  poolOf('rolling', undefined, '10.1.0'),
];

const rotation = (phase: 'Preparing' | 'Prepared'): Shoot['status'] => ({
  credentials: { rotation: { certificateAuthorities: { phase }, serviceAccountKey: { phase } } },
});

/** The Shoots that are edited, by name. */
const states: Readonly<Record<string, Shoot['status']>> = {
  'at-rest': {},
  'auto-runs': pending(['auto'], []),
  'manual-waits': pending([], ['manual']),
  'both-pending': pending(['auto'], ['manual']),
  preparing: { ...pending([], ['manual']), ...rotation('Preparing') },
  prepared: rotation('Prepared'),
  hibernated: { hibernated: true },
  'edited-by-hand': {},
};

/** What somebody has added in a dashboard, so that no manifest names it. */
const byHand = {
  spec: {
    kubernetes: { kubelet: { kubeReserved: { memory: '2Gi' } } },
    provider: {
      workers: [
        { name: 'auto', labels: { team: 'storage' } },
        poolOf('extra', 'AutoInPlaceUpdate', '10.1.0'),
      ],
    },
  },
};

function manifestOf(name: string): Shoot {
  const shoot = withNetwork('10.250.0.0/16').change(shootOf(name, 'edits', '1.34.3', pools));
  return name === 'hibernated'
    ? { ...shoot, spec: { ...shoot.spec, hibernation: { enabled: true } } }
    : shoot;
}

const versionsOf = ({ spec }: Shoot): string =>
  JSON.stringify([
    spec.kubernetes.version,
    spec.provider.workers?.map((pool) => [pool.kubernetes?.version, pool.machine.image?.version]),
  ]);

/**
 * Sends the edited Shoot as a dry run. If both sides allow it, they must also have completed its
 * versions alike.
 */
async function compareWithJudge(
  garden: Garden,
  asMember: KubeClient,
  name: string,
  { change }: Edit,
): Promise<Comparison> {
  const old = (await storedShoot(garden, name)) ?? manifestOf(name);
  const shoot = change(old);
  const cloudProfile = await storedProfile(garden, old);
  const ours = judgeShoot(
    { old, shoot, cloudProfile },
    { now: new Date(), featureGates: { InPlaceNodeUpdates: true } },
  );
  const said = ours.allowed ? versionsOf(ours.shoot) : JSON.stringify(ours.errors);
  try {
    const stored = versionsOf(await asMember.replace(resources.shoots, shoot, { dryRun: true }));
    return {
      isAllowed: true,
      problems: unless(said === stored, `the server would store ${stored}; we say ${said}`),
    };
  } catch (error) {
    if (!isKubeError(error) || ![400, 403, 422].includes(error.code)) throw error;
    return {
      isAllowed: false,
      problems: unless(!ours.allowed, `we allow it; the server says: ${error.message}`),
    };
  }
}

async function trial(
  title: string,
  count: number,
  random: Random,
  compare: (name: string, edit: Edit) => Promise<Comparison>,
): Promise<Check> {
  const problems: string[] = [];
  let allowed = 0;
  for (let done = 0; done < count; done += 1) {
    const name = random.pick(Object.keys(states));
    const edit = randomEdit(random);
    const comparison = await compare(name, edit);
    if (comparison.isAllowed) allowed += 1;
    problems.push(...comparison.problems.map((problem) => `${name}, ${edit.title}: ${problem}`));
  }
  // A server that refuses everything, as for a missing right, would agree with much.
  const isMixed = allowed > count / 5 && allowed < (count * 4) / 5;
  return {
    title,
    figures: `${count} edits, ${allowed} allowed`,
    problems: [...problems, ...unless(isMixed, 'the verdicts are one-sided')],
  };
}

export async function* editChecks(garden: Garden, random: Random): AsyncIterable<Check> {
  await createProfile(garden, profile);
  for (const [name, status] of Object.entries(states)) {
    await createShoot(garden, manifestOf(name), status);
  }
  outputOf(
    await garden.asMember([
      'patch',
      'shoot',
      'edited-by-hand',
      '-n',
      projectNamespace,
      '-p',
      JSON.stringify(byHand),
    ]),
  );
  const asMember = await createKubeClient({
    kubeconfig: await garden.controlPlane.kubeconfigFor({ user: member }),
    userAgent: 'garden/1',
  });
  try {
    yield await trial('judgeShoot agrees with the server', counts.judged, random, (name, edit) =>
      compareWithJudge(garden, asMember, name, edit),
    );
  } finally {
    await asMember.close();
  }
  yield await trial(
    'impact -f agrees with kubectl apply --dry-run=server',
    counts.applied,
    random,
    (name, { change }) => compareWithApply(garden, change(manifestOf(name))),
  );
}
