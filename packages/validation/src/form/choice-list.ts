// Builds the list of choices for one version field of a form. Each offered version is judged, and
// a version that is too far away for one update gets a path through lower versions.
import type { KubernetesOffer } from '../model/cloud-profile.js';
import type { ShootView } from '../model/shoot.js';
import { classifyVersion, compareVersionTexts } from '../model/versions.js';
import { weights } from '../planning/path-search.js';
import type { Candidate, Form } from './choice-judges.js';
import { isOnlyTooFar, type ChoiceReason } from './reasons.js';

/** A version of the CloudProfile, and whether a new Shoot or one update may choose it. */
export interface VersionChoice {
  readonly version: string;
  /**
   * The classification at `now`: `preview`, `supported`, `deprecated`, `expired` or `unavailable`.
   * Gardener allows some expired versions.
   */
  readonly classification: string;
  /** The Shoot, or its draft, has this version already, so choosing it changes nothing. */
  readonly current: boolean;
  readonly allowed: boolean;
  /** Why it is not allowed; empty if it is. */
  readonly reasons: readonly ChoiceReason[];
  /**
   * For a version that takes several updates: the versions to choose one after the other, ending
   * with this one. Otherwise empty. The path changes no other field, never passes through a
   * preview, and avoids expired versions if it can.
   */
  readonly path: readonly string[];
}

/** A version field of a Shoot, the versions on offer for it, and how to judge a change of it. */
interface ChoiceField<Offer> {
  readonly offers: readonly Offer[];
  readonly isCurrent: (offer: Offer) => boolean;
  readonly choose: (offer: Offer) => Candidate;
  /**
   * Whether one update could cover the distance from a version to an offer. This quick test keeps
   * most pairs away from the rules. If it holds for `from`, it must hold for every higher `from`.
   */
  readonly isNear: (from: string, to: Offer) => boolean;
}

/** A version that the Shoot can reach, and from which a path may continue. */
interface Waypoint {
  readonly version: string;
  /** The draft with this version. */
  readonly shoot: ShootView;
  /** The versions to choose one after the other, ending with this one. */
  readonly path: readonly string[];
  /** The cost of that path, by the weights of `planUpdatePath`. */
  readonly cost: number;
}

/** Judges every offer of a field, and returns the choices in the order of the offers. */
export function judgeOffers<Offer extends KubernetesOffer>(
  { stored, draft, settings }: Form,
  field: ChoiceField<Offer>,
): readonly VersionChoice[] {
  const { offers, isCurrent, choose } = field;
  const choices = Array.from<VersionChoice>({ length: offers.length });
  const waypoints: Waypoint[] = [];

  // Paths only lead upwards. In ascending order, each path is an earlier one with one more step.
  const ascending = offers
    .map((offer, index) => ({ offer, index }))
    .sort((a, b) => compareVersionTexts(a.offer.version, b.offer.version));

  for (const { offer, index } of ascending) {
    const { version } = offer;
    const candidate = choose(offer);
    const current = isCurrent(offer);
    const classification = classifyVersion(offer, settings.now);
    const reasons = candidate.judge();
    const allowed = reasons.length === 0;

    // A new Shoot has no version that a path could start from.
    const needsPath = stored !== undefined && !allowed && isOnlyTooFar(reasons);
    const previous = needsPath
      ? findPreviousWaypoint(field, waypoints, offer, candidate)
      : undefined;
    const path = previous ? [...previous.path, version] : [];
    choices[index] = { version, classification, current, allowed, reasons, path };

    const isStart = current && draft === stored;
    const isReachable = allowed || previous !== undefined;
    const isReleased = classification !== 'preview' && classification !== 'unavailable';
    if (isStart || !isReachable || !isReleased) continue;

    const stepCost = weights.update + (classification === 'expired' ? weights.expired : 0);
    const cost = (previous?.cost ?? 0) + stepCost;
    waypoints.push({ version, shoot: candidate.shoot, path: previous ? path : [version], cost });
  }
  return choices;
}

/**
 * Finds the cheapest waypoint from which one update leads to the offer. Among equally cheap ones,
 * the highest version wins. `waypoints` must be in ascending order.
 */
function findPreviousWaypoint<Offer>(
  { isNear }: ChoiceField<Offer>,
  waypoints: readonly Waypoint[],
  offer: Offer,
  candidate: Candidate,
): Waypoint | undefined {
  const lastDistantIndex = waypoints.findLastIndex(({ version }) => !isNear(version, offer));
  const nearHighestFirst = waypoints.slice(lastDistantIndex + 1).reverse();

  for (const waypoint of nearHighestFirst.sort((a, b) => a.cost - b.cost)) {
    const reasons = candidate.judge(waypoint.shoot);
    if (reasons.length === 0) return waypoint;
    // Another waypoint is worth a try only if the distance was the problem.
    if (!isOnlyTooFar(reasons)) return undefined;
  }
  return undefined;
}
