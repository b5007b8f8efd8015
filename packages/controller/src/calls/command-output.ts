// Keeps the end of what the command of a check or hook prints.
import { dropCutOffLine, redact } from '@gardener-inplace/api/internal';

const shownCharacters = 2000;
/** More is kept than shown, because a secret is recognized by what comes before it. */
const keptCharacters = 64 * 1024;

export class CommandOutput {
  private text = '';
  private isCut = false;

  append(piece: string): void {
    const text = this.text + piece;
    this.isCut ||= text.length > keptCharacters;
    this.text = text.slice(-keptCharacters);
  }

  /** Returns the end of the output, without secrets. */
  readEnd(): string {
    return redact(this.isCut ? dropCutOffLine(this.text) : this.text).slice(-shownCharacters);
  }
}
