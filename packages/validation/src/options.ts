import { requireTime, type Vocabulary } from '@gardener-inplace/api';

export interface ValidationOptions {
  /** Gardener's feature gates. `InPlaceNodeUpdates` is alpha and off by default; it guards creation and new pools only. */
  readonly featureGates?: { readonly InPlaceNodeUpdates?: boolean };
  /**
   * Whose spelling the server speaks: error paths use it, and `gep` also honours the GEP-0031 force annotation, which no
   * released Gardener reads. Default `shipped`.
   */
  readonly vocabulary?: Vocabulary;
  /** The current time, as a Date or in RFC 3339; any other value is a TypeError. Default: none, so no date has passed. */
  readonly now?: string | Date;
  /** Also close the gaps that upstream leaves open: every rule whose id starts with `STRICT`. Default false. */
  readonly strict?: boolean;
}

/** Options with every default filled in; `now` is a time in milliseconds. */
export interface Settings {
  readonly inPlaceNodeUpdates: boolean;
  readonly vocabulary: Vocabulary;
  readonly now: number | undefined;
  readonly strict: boolean;
}

/** Fills in the defaults. Throws a TypeError if `now` is not a time. */
export const settingsOf = (options?: ValidationOptions | null): Settings => ({
  inPlaceNodeUpdates: options?.featureGates?.InPlaceNodeUpdates === true,
  vocabulary: options?.vocabulary ?? 'shipped',
  now: options?.now === undefined ? undefined : requireTime(options.now, 'The option "now"'),
  strict: options?.strict === true,
});
