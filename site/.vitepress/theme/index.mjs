import theme from 'vitepress/theme';
import { mermaidDiagram } from './mermaid-diagram.mjs';
// oxlint-disable-next-line import/no-unassigned-import -- Vite adds an imported stylesheet to the page.
import './style.css';

export default { extends: theme, enhanceApp: ({ app }) => void app.component('MermaidDiagram', mermaidDiagram) };
