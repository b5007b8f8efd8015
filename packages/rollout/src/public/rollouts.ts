export { setAsideWrite } from './set-aside.js'; // TEMPORARY
export {
  awaitedNamespaces,
  awaitedWorkloads,
  conductorProgress,
  evictedWorkloads,
  nodesInRecord,
} from './snapshot-needs.js'; // TEMPORARY
