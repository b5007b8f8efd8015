// Estimates how much memory JSON takes, without parsing it.

/**
 * Counts brackets and separators. Those in strings count too, because some strings hold lists that
 * rules split.
 */
export function entriesIn(json: Uint8Array): number {
  let entries = 0;
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    // , ; [ {
    if (byte === 0x2c || byte === 0x3b || byte === 0x5b || byte === 0x7b) entries += 1;
  }
  return entries;
}

/** Measured on `[{},{},…]` and on objects with distinct keys, which are the worst cases. */
const bytesPerEntry = 80;

/**
 * An allowance for the text, above the two bytes that each character of a string takes as soon as
 * one of them is outside Latin-1.
 */
const bytesPerJsonByte = 3;

export const estimateParsedBytes = (json: Uint8Array): number =>
  bytesPerJsonByte * json.length + bytesPerEntry * entriesIn(json);
