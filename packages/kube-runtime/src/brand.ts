// A program can have this package twice: npm nests a copy for a dependent that needs another
// version, and `import` and `require` each load their own. Then each class exists twice too.

/**
 * Makes `instanceof` accept the errors of every copy of a class. Call it in a static block of each
 * error class that a package exports.
 *
 * @param name The same in every copy, and unique in this project. Change it if the class loses a
 *   field, so that no copy relies on a field that another lacks.
 */
export function brandError(errorClass: { readonly prototype: Error }, name: string): void {
  const brand = Symbol.for(`gardener-inplace.${name}`);
  Object.defineProperty(errorClass.prototype, brand, { value: true });

  function hasInstance(this: unknown, value: unknown): boolean {
    // A subclass inherits this method, but must not accept every error of its parent.
    if (this !== errorClass) return Function.prototype[Symbol.hasInstance].call(this, value);
    return typeof value === 'object' && value !== null && brand in value;
  }
  Object.defineProperty(errorClass, Symbol.hasInstance, { value: hasInstance });
}
