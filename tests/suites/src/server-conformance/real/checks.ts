import { apply } from './apply.js';
import type { Check } from './check.js';
import { credentials } from './credentials.js';
import { inPlacePools } from './in-place-pools.js';
import { informers } from './informers.js';
import { leadership } from './leadership.js';
import { leftovers } from './leftovers.js';
import { podSecurity } from './pod-security.js';
import { renewedCertificate } from './renewed-certificate.js';
import { schedulers } from './schedulers.js';
import { shapes } from './shapes.js';

export const checks: readonly Check[] = [
  apply,
  podSecurity,
  shapes,
  ...inPlacePools,
  ...informers,
  ...leadership,
  ...credentials,
  renewedCertificate,
  ...schedulers,
  ...leftovers,
];
