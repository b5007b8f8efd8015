// Serves the handler with Hono, on Node.js or Deno.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { answerReview } from '@gardener-inplace/admission-handlers';
import { Hono } from 'hono';
import { handler } from './handler.mjs';
import { sendReview } from './review.mjs';

const app = new Hono().post('/validate/shoots', async (context) =>
  context.json(await answerReview(await context.req.json(), handler, console.error)),
);

const tls = { key: readFileSync('tls.key', 'utf8'), cert: readFileSync('tls.crt', 'utf8') };
const address = { hostname: '127.0.0.1', port: 0 }; // any free port
if (globalThis.Deno) {
  Deno.serve({ ...address, ...tls, onListen: tryOnce }, app.fetch);
} else {
  const { serve } = await import('@hono/node-server');
  serve({ ...address, fetch: app.fetch, createServer, serverOptions: tls }, tryOnce);
}

// Leave this out to keep serving.
async function tryOnce({ port }) {
  console.log(await sendReview(`https://127.0.0.1:${port}`));
  process.exit();
}
