import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

let drawn = 0;

/** A Mermaid diagram. Mermaid is several times as large as the rest of a page, so only pages with a diagram load it. */
export const Diagram = defineComponent(
  (props: { readonly source: string }) => {
    const { isDark } = useData();
    const svg = ref<string>();

    async function draw(): Promise<void> {
      const { default: mermaid } = await import('mermaid');
      mermaid.initialize({ startOnLoad: false, securityLevel: 'strict', theme: isDark.value ? 'dark' : 'neutral' });
      drawn += 1;
      svg.value = (await mermaid.render(`diagram-${drawn}`, props.source)).svg;
    }

    onMounted(draw);
    watch(isDark, draw);
    return () => h('figure', { class: 'diagram' }, [svg.value ? h('div', { innerHTML: svg.value }) : h('pre', props.source)]);
  },
  { props: ['source'] },
);
