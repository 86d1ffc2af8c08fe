import { drawNetwork } from '../chart/draw-network.ts';
import type { Block, HeatCell, HeatMap } from '../document.ts';
import { escaped } from './escape.ts';

const legend =
  'In the pictures, A is the first leader, and a yellow member lacks writes. Dotted links are cut; arrows work one way.';

/** Renders a heat map as a table, whose text says everything that its colors do. CSS shows the run that the URL's fragment names. */
export function heatMapMarkup({ question, columns, rows, note, linkNote }: HeatMap, markup: (block: Block) => string): string {
  const head = columns.map((name) => `<th scope="col">${escaped(name)}</th>`).join('');
  const body = rows.map(({ label, network, cells }) => {
    const name =
      network === undefined ? escaped(label) : `<div class="drawn"><span>${escaped(label)}</span>${drawNetwork(network)}</div>`;
    // Further figures get rows of their own, because a narrow cell has no room for their names.
    const further = [...new Set(cells.flatMap((cell) => Object.keys(cell?.more ?? {})))].map((figure) => {
      const values = cells.map((cell) => `<td>${escaped(cell?.more?.[figure] ?? '')}</td>`);
      return `<tr class="more"><th scope="row">… ${escaped(figure)}</th>${values.join('')}</tr>`;
    });
    return `<tr><th scope="row">${name}</th>${cells.map(cellMarkup).join('')}</tr>${further.join('')}`;
  });
  const table = `<table><thead><tr><td></td>${head}</tr></thead><tbody>\n${body.join('\n')}\n</tbody></table>`;
  const scroll = `<div class="scroll" tabindex="0" role="region" aria-label="${escaped(question)}">${table}</div>`;
  const runs = rows.flatMap(({ cells }) =>
    cells.flatMap((cell) => {
      if (cell?.run === undefined) return [];
      const { id, heading, blocks } = cell.run;
      const link = isWeb(cell.url)
        ? `<p class="note"><a href="${escaped(cell.url)}">Every message, in the playground.</a> ${escaped(linkNote)}</p>`
        : '';
      const close = `<a href="#${escaped(id)}-cell">Close</a>`;
      return `<aside class="run" id="${escaped(id)}" aria-label="${escaped(heading)}"><div>${close}<h3>${escaped(heading)}</h3>${blocks.map(markup).join('')}${link}</div></aside>`;
    }),
  );
  const below = [
    note,
    note && (runs.length === 0 ? linkNote : 'Open a cell to see its median run.'),
    rows.some(({ network }) => network) ? legend : '',
  ]
    .filter(Boolean)
    .join(' ');
  return `<article class="question heat${columns.length > 3 ? ' wide' : ''}"><h2>${escaped(question)}</h2>${scroll}${below && `<p class="note">${escaped(below)}</p>`}</article>${runs.join('\n')}`;
}

function cellMarkup(cell: HeatCell | undefined): string {
  if (cell === undefined) return '<td><span>not run</span></td>';
  const { text, detail, level, url, behind, run } = cell;
  const content = `<b>${escaped(text)}</b> <small>${escaped(detail)}</small>${behind === undefined ? '' : `<em>▼ ${escaped(behind)}</em>`}`;
  // Results of earlier releases have only the link to the playground.
  const link = run ? `href="#${escaped(run.id)}" id="${escaped(run.id)}-cell"` : isWeb(url) && `href="${escaped(url)}"`;
  return `<td class="h${level}">${link === false ? `<span>${content}</span>` : `<a ${link}>${content}</a>`}</td>`;
}

/** The URL comes from a result file, which may be anybody's. */
function isWeb(url: string): boolean {
  return /^https?:\/\//u.test(url);
}
