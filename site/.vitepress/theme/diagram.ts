import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, type VNode, watch } from 'vue';

let drawn = 0;

/** A diagram shrinks to fit the page, but scrolls once its labels would be too small to read. */
function picture(svg: string): VNode {
  const [, width = 0] = /max-width: ([\d.]+)px/.exec(svg) ?? [];
  return h('div', { innerHTML: svg, style: { minWidth: `${Number(width) * 0.6}px` } });
}

/**
 * A Mermaid diagram. Mermaid is several times as large as the rest of a page, so only pages with a
 * diagram load it.
 */
export const Diagram = defineComponent(
  (props: { readonly source: string }) => {
    const { isDark } = useData();
    const svg = ref<string>();

    async function draw(): Promise<void> {
      const { default: mermaid } = await import('mermaid');
      const flowchart = { nodeSpacing: 20, padding: 10 };
      mermaid.initialize({
        flowchart,
        startOnLoad: false,
        securityLevel: 'strict',
        theme: isDark.value ? 'dark' : 'neutral',
      });
      drawn += 1;
      svg.value = (await mermaid.render(`diagram-${drawn}`, props.source)).svg;
    }

    onMounted(draw);
    watch(isDark, draw);
    return () =>
      h('figure', { class: 'diagram' }, [svg.value ? picture(svg.value) : h('pre', props.source)]);
  },
  { props: ['source'] },
);
