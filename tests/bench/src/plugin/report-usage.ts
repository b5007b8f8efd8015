import { writeSync } from 'node:fs';

// Loaded into the plugin's process, since Node cannot tell what a child has used.
process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())));
