import { createAuthority } from '@gardener-inplace-tests/cluster/control-plane';
import type { Undo } from '@gardener-inplace-tests/cluster';
import {
  type Route,
  startAdmissionServer,
  startWebhook,
  webhookConfiguration,
  type WebhookQuestion,
} from '@gardener-inplace/admission';
import { resources } from '@gardener-inplace/api';
import { createLogger, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { Side } from '../../interop/landscape/clusters.js';
import type { Place } from './servers.js';

/** One request that the webhook answered. */
export interface Review {
  readonly user: string;
  /** Why it was not allowed. */
  readonly refusal: string | undefined;
}

interface AdmissionReview {
  readonly request?: { readonly userInfo?: { readonly username?: string } };
  readonly response?: {
    readonly allowed?: boolean;
    readonly status?: { readonly message?: string };
  };
}

export interface StrictWebhookOptions {
  readonly side: Side;
  readonly questions: readonly WebhookQuestion[];
  readonly place: Place;
  readonly undo: Undo;
}

/**
 * Serves and registers our webhook with `strict`. It runs in this process, since the program would
 * listen on all addresses.
 * @returns a function that lists what it has answered
 */
export async function startStrictWebhook({
  side,
  questions,
  place,
  undo,
}: StrictWebhookOptions): Promise<() => readonly Review[]> {
  const { client } = side;
  const log = createLogger({ level: 'error', fields: { component: 'webhook' } });
  const server = { version: String((await client.version?.())?.gitVersion) };
  const stopping = new AbortController();
  const validation = { strict: true, featureGates: { InPlaceNodeUpdates: true } };
  const webhook = startWebhook({ client, log, server, questions, validation }, stopping.signal);
  await undo.add(() => {
    stopping.abort();
    return webhook.stopped;
  });
  await webhook.synced;

  const reviews: Review[] = [];
  const recorded =
    (route: Route): Route =>
    async (body) => {
      const answer = await route(body);
      const { response } = answer.body as AdmissionReview;
      const refusal =
        response?.allowed === true
          ? undefined
          : (response?.status?.message ?? JSON.stringify(answer));
      reviews.push({ user: (body as AdmissionReview).request?.userInfo?.username ?? '', refusal });
      return answer;
    };
  const routes = Object.fromEntries(
    Object.entries(webhook.routes).map(([path, route]) => [path, recorded(route)]),
  );
  const authority = await createAuthority('webhook');
  const { certificate, key } = await authority.server('webhook');
  const tls = {
    certificateFile: await place.write(`webhook-${questions[0]}.crt`, certificate),
    keyFile: await place.write(`webhook-${questions[0]}.key`, key),
  };
  const listener = await startAdmissionServer({ routes, tls, log, host: '127.0.0.1', port: 0 });
  await undo.add(() => listener.stop());
  const at = { url: `https://127.0.0.1:${listener.port}` };
  const configuration = webhookConfiguration({
    at,
    authority: authority.certificate,
    questions,
    server,
  });
  await client.create(resources.validatingWebhookConfigurations, configuration as KubeObject);
  return () => reviews;
}
