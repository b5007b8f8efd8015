import type { Clock } from './ports.js';

/**
 * Milliseconds for deadlines and pauses: only their differences mean something. A clock that can't
 * tell them apart from the time is taken as it is.
 */
export const monotonic = (clock: Clock): number => clock.monotonic?.() ?? clock.now();
