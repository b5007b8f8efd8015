// Verdaccio on a free loopback port, without uplinks. It reports the port to its parent process and ends with it.
import { createRequire } from 'node:module';
import { join } from 'node:path';

const [tools, storage] = process.argv.slice(2);
process.once('disconnect', () => process.exit());

const { runServer } = createRequire(join(tools, 'package.json'))('verdaccio');
const server = await runServer({
  self_path: storage,
  storage,
  uplinks: {},
  packages: { '@gardener-inplace/*': { access: '$all', publish: '$all' } },
  web: { enable: false },
  log: { type: 'stdout', level: 'fatal' },
});
server.listen(0, '127.0.0.1', () => process.send(server.address().port));
