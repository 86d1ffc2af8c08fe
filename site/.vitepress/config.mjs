import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../../tooling/setup/repository.mjs';
import { pagesFolder, routeOf } from '../stage-pages.mjs';

/** Each section of the manual's index becomes a group, with the links that begin its list items. */
function sidebar() {
  const [, ...sections] = readFileSync(join(root, 'docs', 'README.md'), 'utf8').split(/^## /mu);
  return sections.map((section, i) => ({
    text: section.split('\n')[0],
    collapsed: i > 1,
    items: [...section.matchAll(/^- \[(.+?)\]\((.+?)\)/gmu)].map(([, text, target]) => ({
      text,
      link: routeOf(posix.join('docs', target)),
    })),
  }));
}

/** The pages link to headings by the anchors that GitHub gives them. */
function slugify(heading) {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(' ', '-');
}

function extendMarkdown({ renderer: { rules }, utils }) {
  const { fence } = rules;
  rules.fence = (tokens, i, ...rest) =>
    tokens[i].info === 'mermaid'
      ? `<MermaidDiagram source="${encodeURIComponent(tokens[i].content)}" />`
      : fence(tokens, i, ...rest);
  // Vue would evaluate double braces.
  rules.code_inline = (tokens, i) => `<code v-pre>${utils.escapeHtml(tokens[i].content)}</code>`;
}

export default {
  title: 'Quorate',
  description: 'Raft, Multi-Paxos and ZAB as interchangeable TypeScript packages',
  srcDir: pagesFolder,
  cacheDir: '.cache/vite',
  // The search index is one large chunk, which is loaded only for a search.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: { anchor: { slugify }, attrs: { disable: true }, config: extendMarkdown },
  themeConfig: {
    // A target keeps VitePress's router away from pages that it has not built.
    nav: [
      { text: 'Tutorial', link: '/tutorial' },
      { text: 'API reference', link: '/api/', target: '_self' },
      { text: 'Playground', link: '/playground/', target: '_self' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          // The names of errors and metrics stay whole.
          options: { tokenize: (text) => text.match(/[\p{L}\p{N}_]+/gu) ?? [] },
          searchOptions: { combineWith: 'AND', fuzzy: false },
        },
      },
    },
  },
};
