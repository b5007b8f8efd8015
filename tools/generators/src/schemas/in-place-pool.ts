// What the definition of InPlacePool says beyond the types, so that an API server refuses a
// malformed pool without a webhook.
import { closed, policyStructure, withRule } from './policy-structure.js';
import { changeInside, type Schema } from './schema.js';

type Change = (schema: Schema) => Schema;

const add =
  (keywords: Schema): Change =>
  (schema) => ({ ...schema, ...keywords });

const subdomain = '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';
const labelName = '[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?';
const labelValue = add({ maxLength: 63, pattern: `^(${labelName})?$` });
const withoutNul = '^[^\\x00]*$';
const longestName = 63;

const command: Change = (schema) =>
  withRule(
    {
      ...schema,
      minItems: 1,
      maxItems: 100,
      items: { type: 'string', maxLength: 65_536, pattern: withoutNul },
    },
    "size(self) == 0 || self[0] != ''",
    'must start with a program',
  );

/** By path; `*` is an item of a list or a value of a map. Inner changes are made first. */
const changes: Readonly<Record<string, Change>> = {
  '': (schema) =>
    withRule(
      schema,
      '!has(self.spec.after) || !(self.metadata.name in self.spec.after)',
      'spec.after must not name the pool itself',
    ),
  // The name becomes part of marks on nodes.
  '.metadata': add({
    properties: { name: { type: 'string', maxLength: longestName, pattern: `^${subdomain}$` } },
  }),
  '.spec': (schema) =>
    withRule(
      schema,
      "has(self.apply) || (has(self.reboot) && self.reboot != 'Never')",
      'apply is required unless reboot is Always or IfRequired',
    ),
  // Without its misspelt key, a selector would select every node.
  '.spec.nodeSelector': (schema) => closed(schema, 'the keys are matchLabels and matchExpressions'),
  '.spec.nodeSelector.matchLabels': add({ maxProperties: 50 }),
  '.spec.nodeSelector.matchLabels.*': labelValue,
  '.spec.nodeSelector.matchExpressions': add({ maxItems: 50 }),
  '.spec.nodeSelector.matchExpressions.*': (schema) =>
    withRule(
      schema,
      "(self.operator == 'In' || self.operator == 'NotIn') == (has(self.values) && size(self.values) > 0)",
      'In and NotIn need values; Exists and DoesNotExist take none',
    ),
  '.spec.nodeSelector.matchExpressions.*.key': add({
    maxLength: 317,
    pattern: `^(${subdomain}/)?${labelName}$`,
  }),
  '.spec.nodeSelector.matchExpressions.*.values': add({ maxItems: 1000 }),
  '.spec.nodeSelector.matchExpressions.*.values.*': labelValue,
  '.spec.target': add({ maxLength: 1024, pattern: withoutNul }),
  '.spec.kubernetesVersion': add({
    maxLength: 64,
    pattern:
      '^v?(0|[1-9]\\d{0,3})(\\.(0|[1-9]\\d{0,3})){2}(-[0-9A-Za-z-]+(\\.[0-9A-Za-z-]+)*)?(\\+[0-9A-Za-z-]+(\\.[0-9A-Za-z-]+)*)?$',
  }),
  '.spec.upToDate': command,
  '.spec.prepare': command,
  '.spec.apply': command,
  '.spec.interval': (schema) =>
    withRule(
      { ...schema, maxLength: 32 },
      "duration(self) >= duration('10s') && duration(self) <= duration('12h')",
      'must be from 10s to 12h',
    ),
  '.spec.after': add({ maxItems: 50 }),
  '.spec.after.*': add({ maxLength: longestName, pattern: `^${subdomain}$` }),
  // By the rules of kstatus, which Helm and Flux follow, an object without a status is ready.
  '.status': add({ default: { observedGeneration: -1 } }),
  '.status.pendingKubernetesVersion': add({ maxLength: 64 }),
  '.status.conditions': add({
    maxItems: 8,
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['type'],
  }),
  '.status.conditions.*.type': add({ maxLength: 316 }),
  '.status.conditions.*.reason': add({ maxLength: 1024 }),
  '.status.conditions.*.message': add({ maxLength: 32_768 }),
  '.status.record': add({ maxLength: 262_144 }),
};

/**
 * The structural schema of the types, with bounds, rules and the keys of a policy. Nothing is
 * nullable, so the server drops a `null`.
 *
 * @throws Error if a change names a field that the types lack
 */
export function inPlacePoolStructure(structure: Schema, policySchema: Schema): Schema {
  const pending = new Map(
    Object.entries({ ...changes, '.spec.policy': add(policyStructure(policySchema)) }),
  );
  const visit = ({ nullable: _, ...schema }: Schema, path: string): Schema => {
    const { additionalProperties: __, ...withoutEntries } = schema;
    const changed = changeInside(
      path === '.spec.policy' ? withoutEntries : schema,
      (inner, key = '*') => visit(inner, `${path}.${key}`),
    );
    const change = pending.get(path);
    pending.delete(path);
    return change?.(changed) ?? changed;
  };
  const result = visit(structure, '');
  if (pending.size > 0) {
    throw new Error(`InPlacePool has no field ${[...pending.keys()].join(', ')}`);
  }
  return result;
}

const complete = '.status.conditions[?(@.type=="Complete")]';

/** What `kubectl get` shows. */
export const inPlacePoolColumns: readonly object[] = [
  { name: 'Target', type: 'string', jsonPath: '.spec.target' },
  { name: 'Kubernetes', type: 'string', jsonPath: '.spec.kubernetesVersion', priority: 1 },
  { name: 'Nodes', type: 'integer', jsonPath: '.status.nodes' },
  { name: 'Updated', type: 'integer', jsonPath: '.status.updatedNodes' },
  { name: 'Updating', type: 'integer', jsonPath: '.status.updatingNodes' },
  { name: 'Failed', type: 'integer', jsonPath: '.status.failedNodes' },
  {
    name: 'Ready',
    type: 'string',
    jsonPath: '.status.conditions[?(@.type=="Ready")].status',
    priority: 1,
  },
  { name: 'Complete', type: 'string', jsonPath: `${complete}.status` },
  { name: 'Reason', type: 'string', jsonPath: `${complete}.reason` },
  { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
];
