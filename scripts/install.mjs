// Installs packages of this clone into the project in the current folder. See
// docs/start/install.md.
import { installCommand } from './stages/pack.mjs';
import { requireNode, requireUnix } from './stages/requirements.mjs';

requireUnix();
requireNode();
process.exitCode = await installCommand(process.argv.slice(2));
