/** Prints the result of each check, and counts them. */
export class Tally {
  passed = 0;
  failed = 0;
  skipped = 0;

  report(title: string, failures: readonly string[]): void {
    if (failures.length === 0) this.passed += 1;
    else this.failed += 1;
    console.log([`${failures.length === 0 ? 'ok  ' : 'FAIL'} ${title}`, ...failures].join('\n'));
  }

  skip(reason: string): void {
    this.skipped += 1;
    console.log(`skip ${reason}`);
  }

  /** Prints the closing line, and returns the exit code. */
  close(): number {
    console.log(`${this.passed} passed, ${this.failed} failed, ${this.skipped} skipped`);
    return this.failed === 0 ? 0 : 1;
  }
}
