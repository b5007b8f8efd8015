// Defines the feature for WebSocket streams between the API server and the kubelet.
import type { Feature } from '../feature.js';
import { gatedFeature } from './gated.js';

/**
 * The kubelet speaks WebSocket for exec, attach and port-forward. No pod ever needs it: the API
 * server reads the node's list to decide whether to pass the stream through or translate it.
 *
 * @since Kubernetes 1.36
 */
export const extendWebSocketsToKubelet: Feature = gatedFeature('ExtendWebSocketsToKubelet');
