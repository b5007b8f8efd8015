// The entry point `/reading`, for large clusters. Its functions check each object only once, keep
// few fields of a pod, and name the other objects that a plan needs.

export { createPodReader, type PodReaderOptions } from './drain/pod-reader.js';
export { readObject } from './objects/read.js';
export { awaitedNamespaces, awaitedWorkloads } from './public/snapshot-needs.js';
