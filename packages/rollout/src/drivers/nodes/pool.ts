export { createInPlacePoolRollout } from './in-place-pool/rollout.js'; // TEMPORARY
