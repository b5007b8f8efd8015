import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';

const source = new URL('../../src/', import.meta.url);
const storedField =
  /\b(soakingSince|soakedAt|restartedBy|checkedAt|awaitsFirstPod|failedTrials|hasTriedRelease)\b|[\w?)]\.(trial|traces)\b/;

it('outside core/proof, only the descriptions of the format name the stored fields of soak and trial', () => {
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.ts'),
  );
  const naming = files.filter(
    (file) =>
      !file.startsWith('core/proof/') &&
      storedField.test(readFileSync(new URL(file, source), 'utf8')),
  );
  expect(naming.sort()).toEqual(['core/record/progress-format.ts', 'core/record/progress.ts']);
});
