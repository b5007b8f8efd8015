// Verdaccio on a free loopback port, without uplinks. It reports the port to its parent process and
// ends with it.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const [tools, storage] = process.argv.slice(2);
process.once('disconnect', () => process.exit());

const { runServer } = createRequire(join(tools, 'package.json'))('verdaccio');
const verdaccio = await runServer({
  self_path: storage,
  storage,
  uplinks: {},
  packages: { '@gardener-inplace/*': { access: '$all', publish: '$all' } },
  web: { enable: false },
  log: { type: 'stdout', level: 'fatal' },
});

/** The paths with our scope that were requested so far. */
const asked = [];

/**
 * Stands in for both sides of trusted publishing: GitHub issues an ID token, and npm trades it for
 * a token to publish with.
 */
const ownAnswer = ({ url, headers: { authorization } }) => {
  if (url === '/-/asked') return asked;
  if (url.startsWith('/-/id-token')) return { value: 'id-token' };
  if (url.startsWith('/-/npm/v1/oidc/token/exchange/') && authorization === 'Bearer id-token') {
    return { token: 'rehearsal' };
  }
  return undefined;
};

const server = createServer((request, response) => {
  if (request.url.includes('gardener-inplace')) asked.push(request.url);
  const answer = ownAnswer(request);
  if (answer === undefined) verdaccio.emit('request', request, response);
  else response.setHeader('content-type', 'application/json').end(JSON.stringify(answer));
});
server.listen(0, '127.0.0.1', () => process.send(server.address().port));
