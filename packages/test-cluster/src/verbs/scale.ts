// The subresource that `kubectl scale` writes. Follows `ScaleREST` in
// pkg/registry/apps/deployment/storage/storage.go.
import { invalid, invalidValue } from '../errors/api-error.js';
import type { Answer, ApiRequest } from '../http/api-request.js';
import { objectAt, type JsonObject } from '../json/json-object.js';
import { decodeObject, parseBody } from '../objects/decode-object.js';
import type { ResourceDefinition } from '../served/resource-definition.js';
import type { ServerContext } from '../server-context.js';
import { get } from './get.js';
import { createPatcher } from './patch.js';
import { storeUpdate } from './update.js';

function buildScale(workload: JsonObject): JsonObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = objectAt(
    workload,
    'metadata',
  );
  const replicas = objectAt(workload, 'spec')['replicas'] ?? 1;
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: replicas === 0 ? {} : { replicas },
    status: { replicas: objectAt(workload, 'status')['replicas'] ?? 0 },
  };
}

/**
 * The workload with the Scale's replicas. The Scale's name, uid and resourceVersion remain
 * preconditions.
 */
function withScale(
  workload: JsonObject,
  scale: JsonObject,
  resource: ResourceDefinition,
): JsonObject {
  const metadata = objectAt(workload, 'metadata');
  const { name, namespace, uid, resourceVersion } = objectAt(
    decodeObject(resource, scale),
    'metadata',
  );
  const replicas = objectAt(scale, 'spec')['replicas'] ?? 0;
  if (typeof replicas !== 'number' || !Number.isInteger(replicas) || replicas < 0) {
    throw invalid(resource, String(metadata['name']), [
      invalidValue('spec.replicas', replicas, 'must be greater than or equal to 0'),
    ]);
  }
  return {
    ...workload,
    metadata: { ...metadata, name, namespace, uid, resourceVersion },
    spec: { ...objectAt(workload, 'spec'), replicas },
  };
}

function write(context: ServerContext, request: ApiRequest): Promise<Answer> {
  const resource = { ...request.resource, group: 'autoscaling', version: 'v1', kind: 'Scale' };
  const verb = request.verb === 'patch' ? 'patch' : 'update';
  const change =
    verb === 'patch' ? createPatcher({ ...request, resource }) : () => parseBody(request);
  return storeUpdate(context, request, {
    verb,
    incoming: ({ object }) => withScale(object, change(buildScale(object)), resource),
  });
}

/** Reads, updates or patches the number of a workload's replicas. */
export async function scale(
  context: ServerContext,
  request: ApiRequest,
  staleAt?: number,
): Promise<Answer> {
  const answer =
    request.verb === 'get' ? get(context, request, staleAt) : await write(context, request);
  return { ...answer, body: JSON.stringify(buildScale(JSON.parse(answer.body) as JsonObject)) };
}
