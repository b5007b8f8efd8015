import type { Node } from '@gardener-inplace/api';
import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import {
  decodeNode,
  type NodeEvent,
  type PatchWrite,
  type Phase,
  phases,
  transitionNode,
  transitions,
} from '@gardener-inplace/node-state';
import { computed, defineComponent, h, ref, shallowRef, type VNode } from 'vue';
import { badge, button, hint, panel } from './elements.js';

interface Step {
  readonly event: NodeEvent;
  readonly from: Phase;
  readonly phase: Phase;
  readonly patches: readonly PatchWrite[];
  readonly node: Node;
}

const firstNode: Node = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'metal-1', resourceVersion: '1' },
};

/**
 * The events that get a button, in the order of the buttons. The first one that a phase allows is
 * the usual one.
 */
const commonEvents: readonly (readonly [NodeEvent, string])[] = [
  ['template-changed', 'The controller sees that the node needs an update.'],
  ['slot-granted', 'The controller decides that this node is next, and cordons it.'],
  ['drained', 'The controller has seen that the pods are gone.'],
  ['attempt-started', 'The agent starts to change the machine.'],
  ['retry-requested', 'You have fixed the cause, and ask for another attempt.'],
  ['update-succeeded', 'The agent reports that the machine runs the new version.'],
  ['move-seen', 'The controller finds the node healthy, and uncordons it.'],
  ['update-failed', 'The agent reports an error.'],
  ['user-selected', 'You select the node in a manual pool.'],
  ['drain-given-up', 'The controller cancels the drain, and uncordons the node.'],
  ['deadline-passed', 'The controller stops waiting for the agent.'],
];

const allEvents = [...new Set(transitions.map(({ on }) => on))].toSorted();

const yaml = (value: unknown): VNode => h('pre', { tabindex: 0 }, stringifyYaml(value));

const patch = ({ type, subresource, body }: PatchWrite): VNode[] => [
  hint(
    `${type === 'merge' ? 'Merge patch' : 'Strategic merge patch'} of the ${subresource ? "Node's status" : 'Node'}:`,
  ),
  yaml(body),
];

function history(steps: readonly Step[]): VNode[] {
  if (steps.length === 0) return [hint('Send an event to see its patches.')];
  const entries = steps.map(({ event, from, phase, patches }, index) =>
    h('details', { key: index, open: index === steps.length - 1 }, [
      h('summary', `${index + 1}. ${event}: ${from} → ${phase}`),
      ...(patches.length > 0 ? patches.flatMap(patch) : [hint('No patch is needed.')]),
    ]),
  );
  return entries.toReversed();
}

/** An API server gives the node a new resourceVersion with each write. */
function asStored(node: Node, writes: number): Node {
  return {
    ...node,
    metadata: {
      ...node.metadata,
      resourceVersion: String(Number(node.metadata?.resourceVersion) + writes),
    },
  };
}

/** Takes one node through the label state machine, and shows the patches of each event. */
export const NodeStepper = defineComponent(() => {
  const steps = shallowRef<readonly Step[]>([]);
  const node = computed(() => steps.value.at(-1)?.node ?? firstNode);
  const phase = computed(() => decodeNode(node.value).phase);
  const target = ref('2.4.1');
  const chosen = ref<NodeEvent>('drained');
  const refusal = ref<string>();
  const buttons = ref<HTMLElement>();

  function show(next: readonly Step[]): void {
    steps.value = next;
    refusal.value = undefined;
    // The button that had the focus may be gone in the next phase. The first one stays.
    buttons.value?.querySelector('button')?.focus({ preventScroll: true });
  }

  function send(event: NodeEvent): void {
    try {
      const next = transitionNode(node.value, event, { now: new Date(), target: target.value });
      if (next.ok) {
        show([
          ...steps.value,
          { ...next, event, from: phase.value, node: asStored(next.node, next.patches.length) },
        ]);
      } else {
        refusal.value = `${next.error.code}: ${next.error.detail}; ${next.error.help}`;
      }
    } catch (error) {
      // The library throws for a target that is empty or too long.
      if (!(error instanceof TypeError)) throw error;
      refusal.value = error.message;
    }
  }

  const phaseItem = (listedPhase: Phase): VNode =>
    h('li', { 'aria-current': listedPhase === phase.value ? 'step' : undefined }, listedPhase);

  const eventButtons = (): VNode[] =>
    commonEvents
      .filter(([event]) => transitions.some(({ from, on }) => from === phase.value && on === event))
      .map(([event, meaning], index) =>
        h('div', [
          button(event, () => send(event), { class: { primary: index === 0 } }),
          hint(meaning),
        ]),
      );

  function anyEvent(): VNode {
    const onChange = (event: Event) => {
      chosen.value = (event.target as HTMLSelectElement).value as NodeEvent;
    };
    const options = allEvents.map((event) => h('option', event));
    return h('div', { class: 'row' }, [
      h('label', ['Any event ', h('select', { value: chosen.value, onChange }, options)]),
      button('Send', () => send(chosen.value)),
    ]);
  }

  function toolbar(): VNode {
    const onInput = (event: Event) => {
      target.value = (event.target as HTMLInputElement).value;
    };
    const disabled = steps.value.length === 0;
    return h('div', { class: 'row wide' }, [
      h('label', [
        'Target version ',
        h('input', { value: target.value, onInput, size: 8, spellcheck: false }),
      ]),
      button('Undo', () => show(steps.value.slice(0, -1)), { disabled }),
      button('Start over', () => show([]), { disabled }),
    ]);
  }

  return () =>
    h('div', { class: 'try' }, [
      toolbar(),
      h('ul', { class: 'row wide phases', 'aria-label': 'Phases' }, phases.map(phaseItem)),
      panel('Next event', [
        h('p', { role: 'status' }, [
          `The node's phase is ${phase.value}. `,
          node.value.spec?.unschedulable
            ? badge('cordoned', 'warning')
            : badge('schedulable', 'good'),
        ]),
        h('div', { class: 'column', ref: buttons }, eventButtons()),
        anyEvent(),
        refusal.value && h('p', { role: 'alert', class: 'bad' }, refusal.value),
      ]),
      panel('Patches', history(steps.value)),
      h('div', { class: 'wide' }, [panel('The Node', [yaml(node.value)])]),
    ]);
});
