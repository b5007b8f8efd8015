import { expectationsOf, type Manifests, poolsOf } from '@gardener-inplace-tests/cluster';
import { createObserver, type ObservedWrite } from '@gardener-inplace/simulation';
import type { Check } from '../../../checks/check.js';
import { eventually, unless } from '../../../checks/eventually.js';
import type { Recording, StoredChange } from '../../../checks/recording.js';

/**
 * Cordon ownership and foreign marks say what our programs may not do, while others may. A real
 * server does not say who made a change, so `npm start` checks each write on the in-memory server,
 * and `update.ts` and `survivors.ts` check the end state here.
 */
const needAuthors: readonly number[] = [3, 8];
const progress = 9;

const verbs = { ADDED: 'create', MODIFIED: 'patch', DELETED: 'delete' } as const;

/**
 * Every change counts as the controller's. The controller may add and remove machines, so
 * `survivors.ts` compares those.
 */
const writeOf = ({ plural, type, object, revision }: StoredChange): ObservedWrite => ({
  verb: verbs[type],
  resource: { plural },
  namespace: object.metadata?.namespace,
  name: object.metadata?.name ?? '',
  userAgent: 'gardener-inplace-controller',
  after: type === 'DELETED' ? undefined : object,
  at: `version ${revision}`,
});

/**
 * The invariants of the architecture, on every stored version. Machines are counted after the
 * version `begin`.
 */
function judge(manifests: Manifests, changes: readonly StoredChange[], begin: number) {
  const observer = createObserver(expectationsOf(manifests));
  const see = (some: readonly StoredChange[]): void =>
    some.forEach((change) => observer.see(writeOf(change)));
  see(changes.filter(({ revision }) => revision <= begin));
  observer.resetFigures();
  see(changes.filter(({ revision }) => revision > begin));
  const { verdicts, violations } = observer.conclude('the end');
  const problemsOf = (number: number): readonly string[] =>
    violations
      .filter(({ invariant }) => invariant === number)
      .map(({ at, object, detail }) => `${at} ${object}: ${detail}`);
  const kept = verdicts
    .filter(({ number }) => !needAuthors.includes(number))
    .map(({ number, title }) => ({
      title: `kept: ${title}`,
      figures: `${changes.length} changes`,
      problems: problemsOf(number),
    }));
  const moved = poolsOf(manifests).map(({ name, minimum = 0 }) => {
    const { updated, waves, mostAtOnce } = observer.figures(name, 'the end');
    return {
      title: `observed: pool ${name} was moved as a whole`,
      figures: `${updated} machines in ${waves} waves, at most ${mostAtOnce} nodes at once`,
      problems: unless(updated === minimum, `${updated} machines were moved, not ${minimum}`),
    };
  });
  return { unfinished: problemsOf(progress), checks: [...kept, ...moved] };
}

/** Waits for the end state, then judges the whole history once. */
export async function* verdictChecks(
  manifests: Manifests,
  recording: Recording,
  begin: number,
): AsyncIterable<Check> {
  let changes: readonly StoredChange[] = [];
  yield await eventually(
    'observed: the watches have reported everything up to the end of the rollout',
    async () => {
      const settled = await recording.settled();
      changes = settled ?? recording.changes();
      return {
        problems:
          settled === undefined
            ? ['a watch is behind']
            : judge(manifests, changes, begin).unfinished,
      };
    },
  );
  yield* judge(manifests, changes, begin).checks;
}
