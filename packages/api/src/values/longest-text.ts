/**
 * The most characters that a duration, quantity, percentage or time may have. No sensible value is
 * longer. Parsing a number takes quadratic time, so a value of megabytes must be refused.
 */
export const longestText = 1_000;
