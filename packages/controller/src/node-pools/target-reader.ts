// Reads the option `target` of `runNodeRollout`. A function may read a file that is being written,
// and one invalid result must not end a rollout that has a node cordoned.
import { isTarget } from '@gardener-inplace/rollout/internal';
import type { NodeRolloutOptions } from './node-rollout-options.js';

const rule = '1 to 200 ASCII characters without spaces or line breaks';

/** Keeps nodes from starting while the target is invalid. */
export const invalidTargetRefusal = {
  code: 'BLOCKED',
  cause: 'the function "target" has returned an invalid target',
  help: `make it return ${rule}`,
} as const;

export class TargetReader {
  private lastValidTarget: string | undefined;
  private wasLastReadValid = true;

  constructor(
    private readonly option: NodeRolloutOptions['target'],
    private readonly onWarning: (text: string) => void,
  ) {}

  /**
   * Returns the target, or else the last valid one.
   *
   * @throws TypeError if there has never been a valid one
   */
  read(): string {
    const value: unknown = typeof this.option === 'function' ? this.option() : this.option;
    if (isTarget(value)) this.lastValidTarget = value;
    if (this.lastValidTarget === undefined) {
      throw new TypeError(`runNodeRollout: "target" must be ${rule}.`);
    }

    const hasBecomeInvalid = this.wasLastReadValid && !isTarget(value);
    this.wasLastReadValid = isTarget(value);
    if (hasBecomeInvalid) {
      const { cause, help } = invalidTargetRefusal;
      this.onWarning(`${cause}, so no further node starts; ${help}`);
    }
    return this.lastValidTarget;
  }

  isValid(): boolean {
    return this.wasLastReadValid;
  }
}
