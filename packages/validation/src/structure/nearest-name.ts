/** How many letters must be added, removed or replaced to turn one word into the other. */
function editDistance(a: string, b: string): number {
  let above = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 0; i < a.length; i += 1) {
    const row = [i + 1];
    for (let j = 0; j < b.length; j += 1) {
      row.push(Math.min((row[j] ?? 0) + 1, (above[j + 1] ?? 0) + 1, (above[j] ?? 0) + Number(a[i] !== b[j])));
    }
    above = row;
  }
  return above[b.length] ?? 0;
}

const letters = (name: string): string => name.toLowerCase().replace(/[-_ ]/g, '');

/** The known name that was probably meant: the same but for letter case, separators and up to two letters. */
export function nearestName(name: string, known: readonly string[]): string | undefined {
  const written = letters(name.slice(0, 100));
  const tolerance = written.length < 4 ? 1 : 2;
  const distances = known.map((each) => editDistance(written, letters(each)));
  const least = Math.min(...distances);
  return least <= tolerance ? known[distances.indexOf(least)] : undefined;
}
