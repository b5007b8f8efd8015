import { compareVersionTexts } from '../model/versions.js';
import { weights } from '../planning/path-search.js';
import { isOnlyTooFar, type ChoiceReason } from './reasons.js';

/** A version of the CloudProfile, and whether a new Shoot or one update may choose it. */
export interface VersionChoice {
  readonly version: string;
  /**
   * Its stage at `now`: `preview`, `supported`, `deprecated`, `expired` or `unavailable`. Gardener
   * allows some expired versions.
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

/**
 * One field of a Shoot with the versions on offer for it. `State` is the Shoot after an update of
 * that field.
 */
export interface ChoiceField<Offer extends { readonly version: string }, State> {
  readonly offers: readonly Offer[];
  /** The draft, if the Shoot is new. */
  readonly stored: State;
  readonly draft: State;
  /** The state with this version: `draft` itself if that has it already. */
  readonly choose: (offer: Offer) => State;
  readonly judge: (from: State, to: State) => readonly ChoiceReason[];
  readonly classify: (offer: Offer) => string;
  /** False for a new Shoot, which has no version that a path could start from. */
  readonly hasPaths: boolean;
  /**
   * A quick test that spares the rules most pairs. If it holds for a version, it holds for every
   * higher one.
   */
  readonly isNear: (from: string, to: Offer) => boolean;
}

/** A version that can be reached, as the start of a further update. */
interface ReachableVersion<State> {
  readonly version: string;
  readonly state: State;
  readonly path: readonly string[];
  readonly cost: number;
}

/**
 * The cheapest stop, and among equals the highest, from which one update leads to the offer.
 * `stops` are in ascending order.
 */
function lastStop<Offer extends { readonly version: string }, State>(
  { judge, isNear }: ChoiceField<Offer, State>,
  stops: readonly ReachableVersion<State>[],
  offer: Offer,
  state: State,
): ReachableVersion<State> | undefined {
  const near = stops
    .slice(stops.findLastIndex(({ version }) => !isNear(version, offer)) + 1)
    .reverse();
  for (const stop of near.sort((a, b) => a.cost - b.cost)) {
    const reasons = judge(stop.state, state);
    if (reasons.length === 0) return stop;
    if (!isOnlyTooFar(reasons)) break;
  }
  return undefined;
}

/**
 * Judges every offer, in the order given. Paths only lead upwards, so each is an earlier path with
 * one more step.
 */
export function judgeOffers<Offer extends { readonly version: string }, State>(
  field: ChoiceField<Offer, State>,
): readonly VersionChoice[] {
  const { offers, stored, draft, choose, judge, classify, hasPaths } = field;
  const ascending = offers
    .map((offer, index) => ({ offer, index }))
    .sort((a, b) => compareVersionTexts(a.offer.version, b.offer.version));
  const choices = Array.from<VersionChoice>({ length: offers.length });
  const stops: ReachableVersion<State>[] = [];
  for (const { offer, index } of ascending) {
    const { version } = offer;
    const state = choose(offer);
    const classification = classify(offer);
    const reasons = judge(stored, state);
    const current = state === draft;
    const allowed = reasons.length === 0;
    const before =
      hasPaths && !allowed && isOnlyTooFar(reasons)
        ? lastStop(field, stops, offer, state)
        : undefined;
    const path = before ? [...before.path, version] : [];
    choices[index] = { version, classification, current, allowed, reasons, path };
    if (
      state === stored ||
      !(allowed || before) ||
      classification === 'preview' ||
      classification === 'unavailable'
    ) {
      continue;
    }
    const cost =
      (before?.cost ?? 0) + weights.update + (classification === 'expired' ? weights.expired : 0);
    stops.push({ version, state, path: before ? path : [version], cost });
  }
  return choices;
}
