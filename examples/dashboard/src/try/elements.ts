// What both tools are made of. Vue inserts every string as text, so nothing that a reader pastes
// becomes markup.
import { h, type VNode, type VNodeArrayChildren } from 'vue';

export const panel = (title: string, children: VNodeArrayChildren): VNode =>
  h('section', { class: 'panel', 'aria-label': title }, [h('h2', title), ...children]);

export const badge = (text: string, tone?: 'good' | 'warning' | 'bad'): VNode =>
  h('span', { class: ['badge', tone] }, text);

export const hint = (text: string): VNode => h('p', { class: 'hint' }, text);

export const button = (label: string, onClick: () => void, attributes: object = {}): VNode =>
  h('button', { type: 'button', onClick, ...attributes }, label);

const maxItems = 100;

/** Undefined if there are no items. */
export function list<T>(
  items: readonly T[],
  render: (item: T) => string | VNodeArrayChildren,
): VNode | undefined {
  if (items.length === 0) return undefined;
  const shown = items.slice(0, maxItems).map((item) => h('li', render(item)));
  return h('ul', [
    ...shown,
    items.length > maxItems && h('li', `and ${items.length - maxItems} more`),
  ]);
}
