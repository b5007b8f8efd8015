// The handler that both servers use.
import { readFileSync } from 'node:fs';
import { shootHandler } from '@gardener-inplace/admission-handlers';
import { findCloudProfile } from '@gardener-inplace/validation';
import { parse } from 'yaml';

const profiles = [parse(readFileSync('cloudprofile.yaml', 'utf8'))];

// The lookup may be asynchronous.
const cloudProfileOf = async (shoot) => findCloudProfile(shoot, profiles);

export const handler = shootHandler({ cloudProfileOf, featureGates: { InPlaceNodeUpdates: true } });
