// The first job of the Release workflow: fails at once if the release could not be published, and
// hands the registry to the later jobs.
import { appendFileSync } from 'node:fs';
import { asCommand } from './command.mjs';
import { readSettings } from './settings.mjs';
import { requireVersions } from './versions.mjs';

await asCommand(() => {
  requireVersions();
  const { registry } = readSettings(process.env);
  if (process.env.GITHUB_OUTPUT) {
    appendFileSync(process.env.GITHUB_OUTPUT, `registry=${registry}\n`);
  }
});
