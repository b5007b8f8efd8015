import { until } from '@gardener-inplace-tests/cluster/until';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';

const isUnanswered = (error: unknown): boolean =>
  isKubeError(error) && error.code === 500 && error.message.includes('failed calling webhook');

async function onceAnswered<T>(write: () => Promise<T>): Promise<T> {
  let attempt: Promise<T> | undefined;
  const isAnswered = (): Promise<boolean> => {
    attempt = write();
    return attempt.then(
      () => true,
      (error: unknown) => !isUnanswered(error),
    );
  };
  await until('an answer of the admission webhook', isAnswered, { pauseMilliseconds: 500 });
  return attempt!;
}

/**
 * The API server gives a webhook five seconds, which a busy machine can exceed. It has stored
 * nothing then, so this client sends the write again, as a user would.
 */
export const repeatingUnansweredWrites = <Client extends KubeClient>(client: Client): Client => ({
  ...client,
  create: (...call) => onceAnswered(() => client.create(...call)),
  replace: (...call) => onceAnswered(() => client.replace(...call)),
});
