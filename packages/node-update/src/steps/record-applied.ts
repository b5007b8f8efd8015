import { shareApplied } from '../journal/last-applied.js';
import { paths } from '../paths.js';
import { done, type Step } from './step.js';

/** Stores the config before success is reported. The caller updates the journal. */
export const recordApplied: Step = {
  name: 'record-applied',
  isNeeded: () => true,
  carryOut: async ({ ports: { files }, config }) => {
    await files.write(
      paths.lastApplied,
      (await files.read(paths.inProgress)) ?? JSON.stringify(config),
      0o600,
    );
    await shareApplied(files, config);
    return done;
  },
};
