/**
 * The most characters that a duration, quantity or percentage may have. No sensible value is
 * longer. Parsing takes quadratic time, so a value of megabytes in a manifest must be refused.
 */
export const longestText = 1_000;
