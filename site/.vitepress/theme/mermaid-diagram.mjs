import { withBase } from 'vitepress';
import { h, onMounted, ref, useId } from 'vue';

let loading;

/** Mermaid is large, so only a page with a diagram loads it. */
function loadMermaid() {
  loading ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: withBase('/mermaid.js'), onload, onerror }));
  }).then(() => globalThis.mermaid.initialize({ startOnLoad: false, theme: 'neutral' }));
  return loading;
}

/** Draws a `mermaid` block, as GitHub does. */
export const mermaidDiagram = {
  props: ['source'],
  setup(props) {
    const id = useId();
    const svg = ref('');
    onMounted(async () => {
      await loadMermaid();
      svg.value = (await globalThis.mermaid.render(id, decodeURIComponent(props.source))).svg;
    });
    return () => h('div', { class: 'diagram', innerHTML: svg.value });
  },
};
