// The process of one measurement. Its arguments are the flags of the run as JSON, and the position
// of the measurement among those that the flags choose.
import { promisify } from 'node:util';
import { chooseMeasurements, type Flags } from './choice.js';
import { type Result, takeMeasurement } from './results.js';

const [flags = '', position = ''] = process.argv.slice(2);
const { kind, measurement } = chooseMeasurements(JSON.parse(flags) as Flags)[Number(position)]!;
const send = promisify((result: Result, done: (error: Error | null) => void) =>
  process.send!(result, done),
);

for await (const result of takeMeasurement(kind, measurement)) await send(result);
process.disconnect?.();
