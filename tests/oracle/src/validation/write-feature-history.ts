// Run this after moving go/gardener to another Gardener release. Until then,
// `npm run check -- oracle validation` reports the differences.
import { writeFileSync } from 'node:fs';
import { releaseOf } from '../gardener/programs.js';
import { readFeatureHistory, renderFeatureHistory } from './feature-history.js';

writeFileSync(
  new URL(
    '../../../../packages/validation/src/model/feature-history.generated.ts',
    import.meta.url,
  ),
  renderFeatureHistory(readFeatureHistory(), releaseOf('github.com/gardener/gardener')),
);
