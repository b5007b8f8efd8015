// Defines the shape of the data in minors.generated.ts.

/** What `npm run upkeep -- kubernetes` reads about a feature from upstream's sources. */
interface FeatureFacts {
  readonly name: string;
  readonly gates: readonly string[];
  readonly runtimeFlags: readonly string[];
  /** The predicates that upstream has, and that our implementation must have too. */
  readonly predicates: readonly ('isNeededToRun' | 'isNeededToUpdate')[];
  readonly maxVersion?: string;
}

/** The features of one Kubernetes minor. */
export interface MinorFacts {
  /** The features' gates that are on by default. */
  readonly gatesOn: readonly string[];
  readonly features: readonly FeatureFacts[];
}
