// The entry point `/reading`, for large clusters. Its functions check each object only once, keep
// few fields of a pod, and fetch only what a plan or a report needs.

export { createPodReader, type PodReaderOptions } from './drain/pod-reader.js';
export { trimPod } from './drain/trim-pod.js';
export { readObject } from './objects/read.js';
export {
  awaitedNamespaces,
  awaitedWorkloads,
  evictedWorkloads,
  nodesInRecord,
} from './public/snapshot-needs.js';
export {
  type PodQuery,
  type PodQuestion,
  type PodSource,
  readNeededPods,
} from './reading/needed-pods.js';
