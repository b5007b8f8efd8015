export { judgeConductedPool as judgeConducted } from './pool-status.js'; // TEMPORARY
