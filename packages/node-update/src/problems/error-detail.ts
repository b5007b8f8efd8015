import { redact } from '@gardener-inplace/api/internal';
import { messageOf } from './problem.js';

/** An error's message for the log and the Node, without secrets. */
export const errorDetail = (error: unknown): string => redact(messageOf(error));
