import type { KubeObject } from '../kube-object.js';
import type { Answer } from './api-request.js';

const apiVersion = 'meta.k8s.io/v1';
const parameters = ['application/json', 'as=PartialObjectMetadataList', 'g=meta.k8s.io', 'v=v1'];

/**
 * Cuts a list down to the metadata of its objects, if that is the first kind of JSON that the
 * client accepts.
 */
export function withMetadataOnly(answer: Answer, accept = ''): Answer {
  const offers = accept.split(',').map((offer) => offer.split(';').map((part) => part.trim()));
  const wanted = offers.find(([type]) => type === 'application/json') ?? [];
  const isAsked = parameters.every((each) => wanted.includes(each));
  if (!isAsked || answer.code !== 200 || !answer.body.startsWith('{')) return answer;
  const { metadata, items } = JSON.parse(answer.body) as {
    readonly metadata?: object;
    readonly items?: readonly KubeObject[];
  };
  if (items === undefined) return answer;
  const partial = items.map((item) => ({
    kind: 'PartialObjectMetadata',
    apiVersion,
    metadata: item.metadata,
  }));
  return {
    ...answer,
    body: JSON.stringify({
      kind: 'PartialObjectMetadataList',
      apiVersion,
      metadata,
      items: partial,
    }),
  };
}
