import { phases } from '@gardener-inplace/node-state';
import { expect, it } from '@jest/globals';
import { dashboard } from '../src/pages/dashboard.js';

const overridesOf = (title: string) =>
  dashboard.panels.find((panel) => panel.title === title)?.fieldConfig.overrides ?? [];

it('gives each phase that the graph shows a colour of its own', () => {
  const shown = phases.filter((phase) => phase !== 'Idle');
  const overrides = overridesOf('Nodes by phase');
  expect(overrides.map(({ matcher }) => matcher.options)).toEqual(
    shown.map((phase) => `/^${phase}$/`),
  );
  expect(new Set(overrides.map(({ properties }) => JSON.stringify(properties))).size).toBe(
    shown.length,
  );
});

it('calls a node unhealthy, as the manual does', () => {
  expect(JSON.stringify(overridesOf('What needs manual action'))).toContain(
    '"ill":{"text":"unhealthy"',
  );
});
