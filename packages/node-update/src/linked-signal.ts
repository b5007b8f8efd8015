import { setMaxListeners } from 'node:events';

export interface LinkedSignal {
  readonly signal: AbortSignal;
  /** Aborts it and lets go of the one that it follows. */
  readonly end: () => void;
}

/**
 * A signal that follows another one and can end before it, which the other one never notices.
 * `AbortSignal.any` is avoided: on Node 20 a source that lives long keeps every signal that was
 * derived from it.
 */
export function linkedSignal(source: AbortSignal): LinkedSignal {
  const controller = new AbortController();
  const follow = (): void => controller.abort(source.reason);
  // One signal may carry a whole fleet of agents, more than Node expects.
  setMaxListeners(0, source, controller.signal);
  source.addEventListener('abort', follow, { once: true });
  if (source.aborted) follow();
  return {
    signal: controller.signal,
    end: () => {
      source.removeEventListener('abort', follow);
      controller.abort(new Error('the node agent ended'));
    },
  };
}
