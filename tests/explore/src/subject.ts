import type * as Planners from './planners.js';

/** The published functions under examination, or a copy of them with a mistake built in. */
export type Subject = typeof Planners;

export const loadSubject = async (url: string): Promise<Subject> => (await import(url)) as Subject;
