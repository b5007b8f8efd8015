// The options of `Updates`, and what the updates of all nodes share.
import type { Node } from '@gardener-inplace/api';
import type { Clock, KubeClient } from '@gardener-inplace/kube-runtime';
import type { SignsOfLife } from './signs-of-life.js';

/** The option `update` of `runNodeRollout`. */
export type Update = (node: Node, target: string, signal: AbortSignal) => unknown;

export interface UpdateOptions {
  readonly client: KubeClient;
  /** The Lease with the record. The notes go into a second Lease, whose name ends in `-updates`. */
  readonly lease: { readonly namespace: string; readonly name: string };
  readonly update: Update;
  /** The policy's `updateTimeout`. */
  readonly timeoutMilliseconds: number;
  readonly drainPodSelector: string | undefined;
  readonly clock: Clock;
  /** Must not throw. */
  readonly onWarning: (text: string) => void;
  /** Takes the warning about a failed call of `update`. Must not throw. */
  readonly onUpdateFailed: (text: string) => void;
  /** Whether a replica with another target is active. */
  readonly isStandingBy: () => boolean;
}

export interface UpdateContext extends UpdateOptions {
  readonly signsOfLife: SignsOfLife;
  /** The caller's signal. It aborts the running calls too. */
  readonly stop: AbortSignal;
  /** Aborts when the rollout has ended. The running calls go on. */
  readonly closing: AbortSignal;
  /** The target of the last plan. */
  readonly wantedTarget: () => string | undefined;
  /** Whether the node has the marks of another rollout. */
  readonly isForeign: (node: Node) => boolean;
  /** How many nodes this process is updating or waiting for. */
  readonly countNodes: () => number;
}
