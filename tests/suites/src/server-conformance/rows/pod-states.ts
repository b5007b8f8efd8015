// Pods for which `kubectl get` prints something different.

interface PodState {
  readonly spec?: object;
  readonly status?: object;
  readonly isDeleted?: true;
}

const image = 'registry.invalid/main:1';
const statusOf = (name: string, state: object, more: object = {}): object => ({
  name,
  image,
  imageID: '',
  ready: false,
  restartCount: 0,
  state,
  ...more,
});
const serving = (name: string, more: object = {}): object =>
  statusOf(name, { running: {} }, { ready: true, started: true, ...more });
const waiting = (name: string, reason: string, more: object = {}): object =>
  statusOf(name, { waiting: { reason } }, more);
const ended = (name: string, terminated: object, more: object = {}): object =>
  statusOf(name, { terminated }, more);

const completed = { exitCode: 0, reason: 'Completed' };
const holds = (type: string) => ({ conditions: [{ type, status: 'True' }] });
const running = (...containerStatuses: readonly object[]) => ({
  phase: 'Running',
  containerStatuses,
});

const two = { restartPolicy: 'Never', containers: ['a', 'b'].map((name) => ({ name, image })) };
const withInit = {
  initContainers: [
    { name: 'sidecar', image, restartPolicy: 'Always' },
    { name: 'init', image },
  ],
};

/** By the name of the pod. */
export function podStates(finishedAt: string): Readonly<Record<string, PodState>> {
  const restarted = (restartCount: number) => ({
    restartCount,
    lastState: { terminated: { exitCode: 1, finishedAt } },
  });
  const initializing = (init: object, more: object = {}): PodState => ({
    spec: withInit,
    status: {
      initContainerStatuses: [serving('sidecar', restarted(1)), init],
      containerStatuses: [waiting('main', 'PodInitializing')],
      ...more,
    },
  });
  return {
    new: {},
    gated: { spec: { schedulingGates: [{ name: 'example.org/gate' }] } },
    nominated: { status: { nominatedNodeName: 'n' } },
    serving: {
      spec: { nodeName: 'n', readinessGates: [{ conditionType: 'a' }, { conditionType: 'b' }] },
      status: { ...running(serving('main')), ...holds('a'), podIP: '192.0.2.3' },
    },
    'without-statuses': { status: { phase: 'Running', ...holds('Ready') } },
    looping: { status: running(waiting('main', 'CrashLoopBackOff', restarted(3))) },
    evicted: { status: { phase: 'Failed', reason: 'Evicted' } },
    'first-reason': {
      spec: two,
      status: running(ended('a', { exitCode: 137, signal: 9 }), waiting('b', 'ErrImagePull')),
    },
    completed: {
      spec: two,
      status: { ...running(ended('a', completed), ended('b', completed)), phase: 'Succeeded' },
    },
    'half-failed': {
      spec: two,
      status: running(ended('a', completed), ended('b', { exitCode: 2 })),
    },
    'half-ready': {
      spec: two,
      status: { ...running(ended('a', completed), serving('b')), ...holds('Ready') },
    },
    'half-unready': { spec: two, status: running(ended('a', completed), serving('b')) },
    'init-running': initializing(statusOf('init', { running: {} }, restarted(2))),
    'init-waiting': initializing(waiting('init', 'PodInitializing')),
    'init-looping': initializing(waiting('init', 'CrashLoopBackOff', restarted(2))),
    'init-failed': initializing(ended('init', { exitCode: 3 })),
    'init-done': initializing(
      ended('init', completed, restarted(2)),
      running(serving('main', restarted(4))),
    ),
    'sidecar-looping': initializing(ended('init', completed), {
      ...running(serving('main')),
      ...holds('Initialized'),
      initContainerStatuses: [
        waiting('sidecar', 'CrashLoopBackOff', restarted(5)),
        ended('init', completed),
      ],
    }),
    terminating: { spec: { nodeName: 'n' }, status: running(serving('main')), isDeleted: true },
    lost: {
      spec: { nodeName: 'n' },
      status: { phase: 'Running', reason: 'NodeLost' },
      isDeleted: true,
    },
    'deleted-when-done': { status: { phase: 'Succeeded' }, isDeleted: true },
  };
}
