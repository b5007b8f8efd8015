export { planInPlacePool } from './in-place-pool/plan.js'; // TEMPORARY
