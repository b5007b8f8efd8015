import Sequencer from '@jest/test-sequencer';

/** Each of these takes about a minute or more. */
const longest =
  /\/(?:bad-versions|node-replicas|stored-rollouts|interruption|stories|every-function|drain-loop)\.slow\.test\.ts$/;

/**
 * A fresh clone has no timings, so jest would order the files by size, and might end with a long
 * one on a single core.
 */
export default class LongestFirst extends Sequencer {
  async sort(tests) {
    const sorted = await super.sort(tests);
    return [
      ...sorted.filter(({ path }) => longest.test(path)),
      ...sorted.filter(({ path }) => !longest.test(path)),
    ];
  }
}
