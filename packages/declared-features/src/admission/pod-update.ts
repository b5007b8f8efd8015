import type { Input, Node, Pod } from '@gardener-inplace/api';
import type { Settled } from '../component.js';
import { inferForUpdate } from '../inference.js';
import { match } from '../match.js';
import { featuresOrWarn, wrongKind } from '../reading.js';
import { isSince } from '../registry/releases.js';
import { stringOrEmpty } from '../text.js';
import type { AdmissionRequest, AdmissionState } from './request.js';
import {
  allowed,
  badRequest,
  forbidden,
  kindOf,
  notReady,
  type AdmissionVerdict,
} from './verdict.js';

const isPod = (object: unknown): object is Pod => kindOf(object, 'Pod') === 'Pod';

/** The checks and their order decide which of several answers a request gets. @internal */
export const admitPodUpdate = (
  request: AdmissionRequest,
  { nodes, isReady = true }: AdmissionState<Input<Node>>,
  server: Settled,
): AdmissionVerdict => {
  const { operation, subresource, object: pod, oldObject: oldPod } = request;
  if (operation !== 'UPDATE') return allowed;
  const isChecked =
    !subresource ||
    subresource === 'resize' ||
    (subresource === 'dynamic' && isSince(server.release, '1.38'));
  if (!isChecked) return allowed;
  if (!isPod(pod)) return badRequest(`expected a pod but got a ${kindOf(pod, 'Pod')}`);
  const mistake = wrongKind(pod, 'Pod');
  if (mistake !== undefined) return badRequest(mistake);
  const nodeName = stringOrEmpty(pod.spec?.nodeName);
  if (!nodeName) return allowed;
  if (!isPod(oldPod)) return badRequest(`expected an old pod but got a ${kindOf(oldPod, 'Pod')}`);
  const oldMistake = wrongKind(oldPod, 'Pod');
  if (oldMistake !== undefined) return badRequest(oldMistake);
  if ((pod.metadata?.generation ?? 0) === (oldPod.metadata?.generation ?? 0)) return allowed;

  const refuse = (message: string): AdmissionVerdict =>
    forbidden('pods', pod.metadata?.name, message);
  if (!isReady) return refuse(notReady);
  const required = inferForUpdate(oldPod, pod, server);
  if (!required.ok) {
    return refuse(`failed to infer pod capability requirements: ${required.error.detail}`);
  }
  if (required.value.length === 0) return allowed;
  const node = nodes.get(nodeName);
  if (!node) return refuse(`node "${nodeName}" not found`);
  const answer = match(required.value, featuresOrWarn(node));
  if (answer.isMatch) return allowed;
  return refuse(
    `pod update requires features ${answer.unsatisfied.join(', ')} which are not available on node "${nodeName}"`,
  );
};
