// Lists the fields that plans read from each kind of object, with the type that each must have.
import {
  conditions,
  count,
  data,
  flag,
  integer,
  limit,
  list,
  map,
  metadata,
  nodeShape,
  object,
  objectOfData,
  type Shape,
  text,
  time,
} from '@gardener-inplace/node-state/internal';

const requirements = list(
  object({ key: text, operator: text, values: list(text) }, ['key', 'operator']),
);
export const selector = object({ matchLabels: map(text), matchExpressions: requirements });
export const nodeSelector = object({
  nodeSelectorTerms: list(object({ matchExpressions: requirements, matchFields: requirements })),
});

const containerStatuses = list(
  object({
    ready: flag,
    state: object({ waiting: object({ reason: text }), terminated: object({ exitCode: integer }) }),
    restartCount: integer,
    lastState: object({ terminated: object({ exitCode: integer, finishedAt: text }) }),
  }),
);

const lastOperationShape = object({
  type: text,
  state: text,
  description: text,
  lastUpdateTime: time,
});

const machineClass = object({ apiGroup: text, kind: text, name: text });

const machineSpec = {
  class: machineClass,
  providerID: text,
  drainTimeout: text,
  healthTimeout: text,
  inPlaceUpdateTimeout: text,
  disableHealthTimeout: flag,
  maxEvictRetries: integer,
  nodeConditions: text,
  nodeTemplate: data,
};

const template = objectOfData(
  {
    metadata: object({ labels: map(text), annotations: map(text), finalizers: list(text) }),
    spec: object(machineSpec, ['class']),
  },
  ['spec'],
);
const limits = object({ maxSurge: limit, maxUnavailable: limit, orchestrationType: text });

/** The fields of each kind that decisions read. */
export const shapes = {
  MachineDeployment: object(
    {
      metadata,
      spec: object(
        {
          // The API server's schema accepts a negative number. Reading that as 0 would delete every
          // machine, so the shape refuses it.
          replicas: count,
          selector,
          template,
          strategy: object({ type: text, inPlaceUpdate: limits, rollingUpdate: limits }),
          minReadySeconds: integer,
          revisionHistoryLimit: integer,
          autoPreserveFailedMachineMax: integer,
          paused: flag,
          rollbackTo: object({ revision: integer }),
          progressDeadlineSeconds: integer,
        },
        ['template'],
      ),
      status: object({
        conditions,
        collisionCount: integer,
        updatedReplicas: integer,
        failedMachines: list(
          object({ name: text, ownerRef: text, lastOperation: lastOperationShape }),
        ),
      }),
    },
    ['spec'],
  ),
  MachineSet: object(
    {
      metadata,
      spec: object({
        replicas: integer,
        selector,
        template,
        machineClass,
        minReadySeconds: integer,
        autoPreserveFailedMachineMax: integer,
      }),
      status: object({ machineSetCondition: conditions }),
    },
    ['spec'],
  ),
  Machine: object(
    {
      metadata,
      spec: object(machineSpec),
      status: object({
        currentStatus: object({ phase: text, lastUpdateTime: text, preserveExpiryTime: text }),
        lastOperation: lastOperationShape,
      }),
    },
    ['spec'],
  ),
  Node: nodeShape,
  Pod: object({
    metadata,
    spec: object({
      nodeName: text,
      nodeSelector: map(text),
      affinity: object({
        nodeAffinity: object({ requiredDuringSchedulingIgnoredDuringExecution: nodeSelector }),
      }),
      priority: integer,
      restartPolicy: text,
      terminationGracePeriodSeconds: integer,
      tolerations: list(object({ key: text, operator: text, value: text, effect: text })),
      volumes: list(object({ persistentVolumeClaim: object({ claimName: text }, ['claimName']) })),
    }),
    status: object({
      phase: text,
      reason: text,
      message: text,
      conditions,
      startTime: time,
      containerStatuses,
      initContainerStatuses: containerStatuses,
    }),
  }),
  PodDisruptionBudget: object({
    metadata,
    spec: object({ selector, minAvailable: limit, maxUnavailable: limit }),
    status: object({
      expectedPods: integer,
      desiredHealthy: integer,
      currentHealthy: integer,
      disruptionsAllowed: integer,
      disruptedPods: map(text),
      observedGeneration: integer,
      conditions,
    }),
  }),
  Lease: object({
    metadata,
    spec: object({ holderIdentity: text, renewTime: text, leaseDurationSeconds: integer }),
  }),
} as const satisfies Readonly<Record<string, Shape>>;

const device = object({ taints: list(object({ key: text, effect: text })) });

/** The shapes of the other facts that a caller passes along with the objects. */
export const factShapes = {
  evictions: map(
    object({ outcome: text, retryAt: text, detail: text, attempts: integer }, [
      'outcome',
      'retryAt',
      'detail',
    ]),
  ),
  shootInfo: map(text),
  answers: map(object({ isOk: flag, detail: text, at: text }, ['isOk', 'detail', 'at'])),
  replicas: map(integer),
  unwritable: map(text),
  heartbeats: map(
    object({ renewTime: text, seenAt: text, readAt: text, aliveAfter: text, isSilent: flag }, [
      'renewTime',
      'isSilent',
    ]),
  ),
  resourceSlices: list(
    object({
      spec: object({
        nodeName: text,
        driver: text,
        pool: object({ name: text, generation: integer }),
        devices: list(device),
      }),
    }),
  ),
} as const satisfies Readonly<Record<string, Shape>>;
