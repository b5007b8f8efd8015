/**
 * Waits for something that real sockets bring about. The limit is a number of event loop turns, not
 * a length of time.
 */
export const until = async (isTrue: () => boolean): Promise<void> => {
  for (let turn = 0; !isTrue(); turn++) {
    if (turn > 100_000) throw new Error('what was waited for never happened');
    await new Promise((resolve) =>
      turn % 10 === 9 || turn > 100 ? setTimeout(resolve, 1) : setImmediate(resolve),
    );
  }
};
