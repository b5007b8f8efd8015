import type { CloudProfile, NamespacedCloudProfile } from '@gardener-inplace/api';
import { validateCloudProfile, validateNamespacedCloudProfile } from '@gardener-inplace/validation';
import { buildGardenerProgram, releaseOf } from '../gardener/programs.js';
import { runProgram } from '../harness/go-program.js';
import { createRandom } from '../harness/random.js';
import { report } from '../harness/report.js';
import { type Envelope, runTrial } from '../harness/trial.js';
import { compare, different, explained, same, type Verdict } from '../harness/verdict.js';
import type { Effort, Outcome } from '../outcome.js';
import { isBeyondOurNumbers } from '../validation/explanations.js';
import { type Complaint, kindOf, written } from '../validation/scope.js';
import { askNamespaced, askProfile, type Change } from './questions.js';

function errorsOf({ profile, old, parent }: Change): readonly Complaint[] {
  const now = new Date();
  if (parent === undefined) {
    return validateCloudProfile(profile as unknown as CloudProfile, {
      now,
      old: old as unknown as CloudProfile,
    });
  }
  const request = { profile, parent, old } as unknown as {
    profile: NamespacedCloudProfile;
    parent: CloudProfile;
  };
  return validateNamespacedCloudProfile(request, { now });
}

/**
 * Errors that only repeat another: a list with an unreadable version has no latest one, and an
 * unknown or missing architecture is in no flavor.
 */
const repetition = /^Invalid spec\.(kubernetes\.versions|machineImages)$/;
const unknownArchitecture = /^NotSupported .*\.architectures\[\d+\]$/;

/** Upstream gives the latest Kubernetes version no index. */
function distinct(complaints: readonly Complaint[], hasCapabilities: boolean): readonly string[] {
  const texts = written(complaints).map((each) =>
    each.replace(/(Invalid spec\.kubernetes\.versions)\[\d+\](\.\w+)$/, '$1[]$2'),
  );
  const lacksFlavor = (text: string): boolean =>
    texts.includes(
      text.replace(
        /^Invalid (.*)\.architectures$/,
        'Required $1.capabilityFlavors[0].architecture',
      ),
    );
  const isDerived = (text: string): boolean =>
    text.endsWith('.architectures') && text.startsWith('Invalid') && lacksFlavor(text);
  return [
    ...new Set(
      texts.filter(
        (text) =>
          !repetition.test(text) &&
          !isDerived(text) &&
          !(hasCapabilities && unknownArchitecture.test(text)),
      ),
    ),
  ].sort();
}

/**
 * The verdicts must be the same, and for a CloudProfile also the types and fields of the errors.
 */
function judge(
  change: Change,
  { answer, panic }: Envelope<readonly Complaint[]>,
): readonly Verdict[] {
  const about = change.old === undefined ? 'creation' : 'update';
  const hasCapabilities = JSON.stringify(change.profile).includes('machineCapabilities');
  const ours = distinct(errorsOf(change), hasCapabilities);
  if (answer === undefined) return [different(about, ours, panic)];
  const theirs =
    change.parent === undefined
      ? distinct(answer, hasCapabilities)
      : answer.map(({ field, detail }) => `${field} ${detail}`);
  const isSameVerdict = (ours.length === 0) === (answer.length === 0);
  const verdict = compare(
    about,
    ours,
    isSameVerdict && change.parent !== undefined ? ours : theirs,
    ({ length }) => (length === 0 ? 'allowed' : 'refused'),
  );
  if (verdict.kind === 'same' && isSameVerdict) {
    return [verdict, ...ours.map((each) => same('refused', kindOf(each)))];
  }
  return [
    ours.length > 0 && isBeyondOurNumbers(change.profile)
      ? explained(about, 'a number beyond 2^53 is refused')
      : different(about, ours, theirs),
  ];
}

/**
 * Compares the verdicts on the versions of CloudProfiles and NamespacedCloudProfiles with
 * Gardener's.
 */
export const profiles = ({ count, seed }: Effort): readonly Outcome[] => {
  const built = buildGardenerProgram('validation', (line) => console.error(line));
  if (!built.ok) return [{ ok: false, lines: [built.reason] }];
  const program = { run: (input: string) => runProgram(built.file, input) };
  const random = createRandom(seed);
  const kinds = [
    ['CloudProfiles', 'cloudProfile', () => askProfile(random)],
    [
      'NamespacedCloudProfiles',
      'namespaced',
      () => askNamespaced(random, (change) => errorsOf(change).length === 0),
    ],
  ] as const;
  return kinds.map(([what, part, ask]) => {
    const tally = runTrial<Record<string, Change>, readonly Complaint[]>(
      {
        count,
        random,
        ask: () => ({ [part]: ask() }),
        judge: (question, envelope) => judge(question[part]!, envelope),
      },
      program,
    );
    return {
      ok: tally.differences === 0,
      lines: report(
        `gardener ${releaseOf('github.com/gardener/gardener')}: ${count} ${what}`,
        tally,
      ),
    };
  });
};
