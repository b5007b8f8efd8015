import type { ShootSpec, ShootWorker } from '@gardener-inplace/api';
import { versionChoices } from '@gardener-inplace/validation';
import { computed, createApp, h, ref, type VNode } from 'vue';
import { shoot, updateSpec } from './garden.js';
import { cloudProfile } from './objects.js';
import { ProgressPanel } from './progress-panel.js';
import { formatChoice, VersionList, type Choice } from './version-list.js';

const versionTitles = {
  images: 'Machine image',
  controlPlane: 'Kubernetes of the cluster',
  kubernetes: 'Kubernetes of this pool',
};
type VersionField = keyof typeof versionTitles;

const strategies = {
  AutoInPlaceUpdate: 'in place',
  ManualInPlaceUpdate: 'in place, manual',
  AutoRollingUpdate: 'rolling',
};

const selectedPool = ref('workers');
const pools = computed(() => shoot.value.spec.provider.workers ?? []);
const choices = computed(() =>
  versionChoices(
    { operation: 'UPDATE', shoot: shoot.value, pool: selectedPool.value, cloudProfile },
    { now: new Date() },
  ),
);

/**
 * Each answer holds for a change of one field, so the form has one selection. It lapses if the
 * Shoot changes and forbids it.
 */
const selection = ref<{ readonly field: VersionField; readonly label: string }>();
const change = computed(() => {
  if (!selection.value) return undefined;
  const { field, label } = selection.value;
  const choice = choices.value[field].find(
    (each) => formatChoice(each) === label && each.allowed && !each.current,
  );
  return choice && { field, label, choice };
});

function specWith(spec: ShootSpec, field: VersionField, { name = '', version }: Choice): ShootSpec {
  if (field === 'controlPlane') return { ...spec, kubernetes: { ...spec.kubernetes, version } };
  const edit = (worker: ShootWorker): ShootWorker =>
    field === 'images'
      ? {
          ...worker,
          machine: { ...worker.machine, image: { ...worker.machine.image, name, version } },
        }
      : { ...worker, kubernetes: { ...worker.kubernetes, version } };
  return {
    ...spec,
    provider: {
      ...spec.provider,
      workers: pools.value.map((each) => (each.name === selectedPool.value ? edit(each) : each)),
    },
  };
}

function submit(event: Event): void {
  event.preventDefault();
  if (change.value) updateSpec(specWith(shoot.value.spec, change.value.field, change.value.choice));
  selection.value = undefined;
}

function choosePool({ target }: Event): void {
  selectedPool.value = (target as HTMLSelectElement).value;
  selection.value = undefined;
}

const renderVersionList = (field: VersionField): VNode =>
  h(VersionList, {
    title: versionTitles[field],
    choices: choices.value[field],
    selected: change.value?.field === field ? change.value.label : undefined,
    onSelect: (label: string) => {
      selection.value = { field, label };
    },
  });

const option = ({ name, updateStrategy = 'AutoRollingUpdate' }: ShootWorker): VNode =>
  h('option', { value: name }, `${name} (${strategies[updateStrategy]})`);

function form(): VNode {
  const { problem } = choices.value;
  const hasOwnVersion = pools.value.some(
    ({ name, kubernetes }) => name === selectedPool.value && kubernetes?.version !== undefined,
  );
  return h('form', { class: 'card', 'aria-labelledby': 'versions', onSubmit: submit }, [
    h('div', { class: 'bar' }, [
      h('h2', { id: 'versions' }, 'Versions'),
      h('label', [
        'Pool ',
        h('select', { value: selectedPool.value, onChange: choosePool }, pools.value.map(option)),
      ]),
    ]),
    problem
      ? h('p', { role: 'alert' }, problem.detail)
      : h('div', { class: 'lists' }, [
          renderVersionList('images'),
          renderVersionList('controlPlane'),
          hasOwnVersion && renderVersionList('kubernetes'),
        ]),
    h('div', { class: 'bar' }, [
      h(
        'p',
        { class: 'hint' },
        change.value
          ? `${versionTitles[change.value.field]}: ${change.value.label}`
          : 'Choose one version to update.',
      ),
      h('button', { class: 'primary', disabled: !change.value }, 'Update'),
    ]),
  ]);
}

createApp(() => [
  h('header', [
    h('h1', `Cluster ${shoot.value.metadata?.name}`),
    h('p', { class: 'hint' }, 'Gardener is simulated. Reload to start over.'),
  ]),
  form(),
  h(ProgressPanel, { shoot: shoot.value }),
]).mount('main');
