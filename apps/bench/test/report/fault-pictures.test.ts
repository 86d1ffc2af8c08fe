import { expect, test } from 'vitest';
import { faultMaps } from '../../src/report/answer/under-faults.ts';
import { heatMapMarkup } from '../../src/report/html/heat-map-markup.ts';

test.each([
  ['link-cut', 3, 'A–C, B–C'],
  ['leader-deaf', 3, 'A→B, A→C, B–C'],
  ['star', 7, 'A–B, B–C, B–D, B–E, B–F, B–G'],
  ['stale-star', 5, 'B–C, B–D, B–E; B lags'],
  ['bridge', 5, 'A–B, B–C, B–D, C–D'],
  ['leader-killed', 5, undefined],
  ['constructor', 5, undefined],
])('the row of %s with %i members draws the links %s', (name, members, links) => {
  const faults = {
    settings: { members, electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1, seed: 1, seeds: 1, playground: '' },
    systems: [{ name: 'Raft', outOfOrderChoice: false, reconfigure: true }],
    faults: [{ name, label: name, text: '', cells: [] }],
  };
  const html = heatMapMarkup(faultMaps({ faults })[0] ?? expect.unreachable(), () => '');
  expect(/<th scope="row">.*"Remaining links: (.*?)"/u.exec(html)?.[1]).toBe(links);
  expect(html.includes('Dotted links are cut')).toBe(links !== undefined);
});
