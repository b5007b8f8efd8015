// The quickstart's CloudProfile, and its Shoot at any Kubernetes version.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

export const cloudProfile = parse(readFileSync('cloudprofile.yaml', 'utf8'));
export const shootAt = (version) =>
  parse(readFileSync('shoot.yaml', 'utf8').replace('1.35.4', version));
