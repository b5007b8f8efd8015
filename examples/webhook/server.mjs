// Serves the handler with the server of the admission package.
import { reviewRoute, startAdmissionServer } from '@gardener-inplace/admission';
import { createLogger } from '@gardener-inplace/kube-runtime';
import { handler } from './handler.mjs';
import { sendReview } from './review.mjs';

const server = await startAdmissionServer({
  routes: { '/validate/shoots': reviewRoute(handler, console.error) },
  tls: { certificateFile: 'tls.crt', keyFile: 'tls.key' },
  host: '127.0.0.1',
  port: 0, // any free port
  log: createLogger(),
});

// Leave this out to keep serving.
console.log(await sendReview(server.url));
await server.stop();
