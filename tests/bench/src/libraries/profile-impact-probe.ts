// A process that makes a landscape with as many Shoots as its argument says, and asks for the
// impact of the change. It reports how many MiB that has added to its memory, at the peak.
import { landscapeOf } from '../landscape/landscape.js';
import { toMebibytes } from '../row.js';
import { impactOn } from './profile-impact.js';

const before = process.memoryUsage.rss();
impactOn(landscapeOf(Number(process.argv[2])));
const peak = process.resourceUsage().maxRSS * 1024;
process.send?.(toMebibytes(peak - before), () => process.disconnect());
