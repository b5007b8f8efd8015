import { computed, defineComponent, h, reactive, ref, type VNode } from 'vue';
import { badge, button, hint, list, panel } from './elements.js';
import { reviewPanels } from './review-panels.js';
import { type TextField, type InputProblem, reviewTexts, type Texts } from './review-texts.js';
import { shootExamples } from './shoot-examples.js';

const fields: readonly TextField[] = ['shoot', 'old', 'cloudProfile'];

const fieldTitles: Readonly<Record<TextField, string>> = {
  shoot: 'Changed Shoot',
  old: 'Current Shoot',
  cloudProfile: 'CloudProfile',
};

/**
 * Outside the component, so that a reader who follows a link and comes back finds what they pasted.
 */
const texts = reactive({ ...shootExamples['New OS version'] });

/** What the reader had written when they loaded an example. */
const ownTexts = ref<Texts>();

function load(next: Texts): void {
  const isExample = Object.values(shootExamples).some((example) =>
    fields.every((field) => example[field] === texts[field]),
  );
  if (!isExample) ownTexts.value = { ...texts };
  Object.assign(texts, next);
}

function loadButtons(): VNode[] {
  const choices = {
    ...shootExamples,
    ...(ownTexts.value && { 'Back to my input': ownTexts.value }),
  };
  return Object.entries(choices).map(([label, choice]) => button(label, () => load(choice)));
}

const problemPanel = (problems: readonly InputProblem[]): VNode =>
  panel('Verdict', [
    h('p', { role: 'status' }, [badge('Invalid', 'bad'), ' Correct the input to get a verdict:']),
    list(problems, ({ field, message }) => [h('strong', `${fieldTitles[field]}: `), message]),
  ]);

/** An editor for a Shoot, with the verdict, the impact on each pool and the update path. */
export const ShootChecker = defineComponent(() => {
  const shown = ref<TextField>('shoot');
  const result = computed(() => reviewTexts(texts, new Date()));

  const tab = (field: TextField): VNode =>
    button(
      fieldTitles[field],
      () => {
        shown.value = field;
      },
      { 'aria-pressed': shown.value === field },
    );

  const editor = (field: TextField): VNode =>
    h('textarea', {
      'aria-label': fieldTitles[field],
      hidden: shown.value !== field,
      value: texts[field],
      onInput: ({ target }: Event) => {
        texts[field] = (target as HTMLTextAreaElement).value;
      },
      wrap: 'off',
      // A browser may send a field to a service to check its spelling.
      spellcheck: false,
      autocapitalize: 'off',
      autocomplete: 'off',
    });

  return () =>
    h('div', { class: 'try' }, [
      h('div', { class: 'row wide' }, [hint('Load an example:'), ...loadButtons()]),
      h('div', { class: 'column' }, [
        h('div', { class: 'row tabs' }, fields.map(tab)),
        ...fields.map(editor),
        shown.value === 'shoot' &&
          h('div', [
            button('Copy to the current Shoot', () => {
              texts.old = texts.shoot;
            }),
          ]),
      ]),
      h(
        'div',
        { class: 'column' },
        'problems' in result.value
          ? [problemPanel(result.value.problems)]
          : reviewPanels(result.value),
      ),
    ]);
});
