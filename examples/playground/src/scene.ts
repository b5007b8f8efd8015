import type { EventRecorder } from '@gardener-inplace/kube-runtime';

/** What runs in a playground. */
export interface Scene {
  /** The default namespace of its kubeconfig. */
  readonly namespace: string;
  /** Runs the controller. */
  control(recorder: EventRecorder, signal: AbortSignal): Promise<unknown>;
  /** Simulates everything around the controller. */
  surround(signal: AbortSignal): Promise<unknown>;
  /** Creates the objects, and resolves when the user's turn has come. */
  begin(signal: AbortSignal): Promise<void>;
}
