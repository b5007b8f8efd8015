export { isNodeOfPool } from './in-place-pool/record.js'; // TEMPORARY
export { readInPlacePoolRecord, readSetAsideNodes } from './in-place-pool/record.js'; // TEMPORARY
