// Answers for each Shoot of a pull request. A mistake in one leaves the others their answers.
import type { Shoot } from '@gardener-inplace/api';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import type { Problem } from '../problem/problem.js';
import type { Assessment } from '../shoots/assess-change.js';
import { withShootInNotes } from '../shoots/each-shoot.js';
import type { ShootChange } from '../shoots/lost-features.js';
import { formatShootName } from '../shoots/shoot-files.js';
import { poolDrainWarnings } from '../validation/drain-limits.js';
import { identityOf } from '../validation/identity.js';
import { type Messages, recordMessages } from './messages.js';
import { isTouched, type Pair } from './pairs.js';
import { describeFailure, type Failure, placeErrors } from './places.js';

export interface ShootReport extends Messages {
  /** The namespace and name of the Shoot, or the name of a file that could not be read. */
  readonly title: string;
  readonly shoot: string;
  readonly namespace: string | undefined;
  readonly where: string;
  /** Whether the change adds or edits its manifest. */
  readonly isTouched: boolean;
  /** Its errors have their places. If the Shoot could not be checked, it has no pools. */
  readonly change: ShootChange;
  /** The Shoot as it would be stored, if the change is allowed. */
  readonly result?: Shoot | undefined;
  /** Why the Shoot could not be checked. */
  readonly error?: Failure['error'];
}

/** Assesses a Shoot, from files or in the garden. */
type Assess = (call: Call) => Assessment | Promise<Assessment>;

export async function reportShoot(call: Call, pair: Pair, assess: Assess): Promise<ShootReport> {
  const { object, old, problem } = pair;
  const title = formatShootName(pair.stored ?? object) || object.where();
  const { name, namespace } = identityOf(object.value);
  const subject = {
    title,
    shoot: name,
    namespace: namespace || undefined,
    where: object.where(),
    isTouched: isTouched(pair),
  };
  const { call: shootCall, messages } = recordMessages(withShootInNotes(call, title));
  try {
    if (problem !== undefined) throw problem;
    const { change, shoot } = await assess(shootCall);
    const drainWarnings = change.allowed ? poolDrainWarnings(shoot) : [];
    const warnings = [...messages.warnings, ...drainWarnings];
    const result = change.allowed ? shoot : undefined;
    return { ...subject, ...messages, warnings, result, change: withPlaces(change, object) };
  } catch (error) {
    return { ...subject, ...messages, ...withoutAnswer(describeFailure(error, [object, old])) };
  }
}

/** Reports a file that could not be read, and whose Shoots the other revision does not name. */
export function reportUnreadableFile(problem: Problem): ShootReport {
  const { where } = problem.facts;
  const failure = describeFailure(problem, []);
  return {
    title: failure.errors[0]?.file ?? where,
    shoot: '',
    namespace: undefined,
    where,
    isTouched: true,
    warnings: [],
    notes: [],
    ...withoutAnswer(failure),
  };
}

const withoutAnswer = ({ error, errors }: Failure): Pick<ShootReport, 'change' | 'error'> => ({
  change: { pools: [], allowed: false, errors },
  error,
});

const withPlaces = (change: ShootChange, object: FileObject): ShootChange => ({
  ...change,
  errors: placeErrors(object, change.errors),
  pools: change.pools.map((pool) => ({ ...pool, blockedBy: placeErrors(object, pool.blockedBy) })),
});
