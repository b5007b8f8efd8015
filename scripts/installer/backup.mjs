// Takes back what a failed installation has written.
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';

export class Backup {
  /** @type {Map<string, () => void>} */
  #undo = new Map();

  /**
   * Call it before the paths change. A folder that exists is left alone, so name the files in it
   * too.
   * @param {...string} paths
   */
  remember(...paths) {
    for (const path of paths.filter((each) => !this.#undo.has(each))) {
      if (!existsSync(path)) {
        this.#undo.set(path, () => rmSync(path, { recursive: true, force: true }));
      } else if (statSync(path).isFile()) {
        this.#rememberFile(path);
      }
    }
  }

  /** @param {string} path */
  #rememberFile(path) {
    const bytes = readFileSync(path);
    this.#undo.set(path, () => {
      // Skip an unchanged file, because it may be read-only.
      if (!existsSync(path) || !bytes.equals(readFileSync(path))) writeFileSync(path, bytes);
    });
  }

  /**
   * @param {string} path
   * @param {string | Buffer} content
   */
  write(path, content) {
    this.remember(path);
    writeFileSync(path, content);
  }

  /** Gives the files their content back, and removes the files and folders that are new. */
  restore() {
    for (const undo of this.#undo.values()) undo();
  }
}
