// The request that an API server would send for an upgrade from Kubernetes 1.35 straight to 1.37.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const shootAt = (version) => parse(readFileSync('shoot.yaml', 'utf8').replace('1.35.4', version));
const change = { oldObject: shootAt('1.35.4'), object: shootAt('1.37.0') };
const request = { uid: '1', operation: 'UPDATE', resource: { resource: 'shoots' }, ...change };
const body = JSON.stringify({
  apiVersion: 'admission.k8s.io/v1',
  kind: 'AdmissionReview',
  request,
});
export const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body };

/** Sends the request to a webhook. Resolves with the verdict and the first refused field. */
export async function sendReview(origin) {
  const answer = await fetch(`${origin}/validate/shoots`, post);
  const { allowed, status } = (await answer.json()).response;
  return `${allowed} ${status?.details?.causes[0].field}`;
}
