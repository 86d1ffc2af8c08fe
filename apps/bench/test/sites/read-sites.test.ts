import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { flagValues, parseFlags } from '@quorate/server/internal';
import { afterAll, describe, expect, test } from 'vitest';
import { readSites } from '../../src/sites/read-sites.ts';
import type { Sites } from '../../src/sites/sites.ts';
import { needFlags, readNeeds } from '../../src/studies/advise/read-needs.ts';
import { pointsOf } from '../fixtures/compare-points.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-sites-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(content: string | Buffer, chosen?: readonly string[]): Sites {
  const path = join(folder, 'sites.csv');
  writeFileSync(path, content);
  return readSites(path, (_, usual) => chosen ?? usual);
}

const plain = ',a,b,zürich\na,0,12.5,80\nb,12.5,0,70\nzürich,80,70,0\n';
const expected = {
  names: ['a', 'b', 'zürich'],
  roundTripsMs: [
    [0, 12.5, 80],
    [12.5, 0, 70],
    [80, 70, 0],
  ],
};
const european = plain.replaceAll(',', ';').replaceAll('.', ',');

describe('a matrix of round trips', () => {
  test.each<[string, string | Buffer]>([
    ['plain CSV', plain],
    ['a BOM and CRLF', `\uFEFF${plain.replaceAll('\n', '\r\n')}`],
    ['tabs', plain.replaceAll(',', '\t')],
    ['semicolons and decimal commas', european],
    ['a sep= line', `sep=;\n${european}`],
    ['quoted decimal commas', plain.replaceAll('12.5', '"12,5"')],
    ['a labelled corner', `from/to${plain}`],
    ['no corner', plain.slice(1)],
    ['a title, margins and a note', `,Round trips,,,\n\n${plain.replaceAll(/^.+$/gmu, ',$&,,')},,,\n,Measured in May\n`],
    ['units and a dashed diagonal', ',a,b,zürich\na,-,12.5 ms,80ms\nb,12.5,–,70\nzürich,80,70,n/a'],
    ['the upper triangle', ',a,b,zürich\na,,12.5,80\nb,,,70\nzürich,,,'],
    ['the lower triangle without its empty row and column', ',a,b\nb,12.5\nzürich,80,70'],
    ['rows in another order and case', ',a,b,zürich\nZürich,80,70,0\nA,0,12.5,80\nb,12.5,0,70'],
    ['slightly different directions', ',a,b,zürich\na,0,12,78\nb,13,0,70\nzürich,82,70,0'],
    ['a zero in one direction', plain.replace('80', '0')],
    ['Markdown without outer bars', 'ms | a | b | zürich\n--|--:|:-:|--\n`a` | | 12.5 | 80\n[b](b.md) | | | _70_'],
    [
      "JSON in cloudping's shape",
      '{"metadata":{"percentile":"p_50","unit":"milliseconds"},"data":{"a":{"b":12,"zürich":80},"b":{"a":13,"zürich":70}}}',
    ],
    ['JSON by name', '{"a":{"b":12.5,"zürich":80},"b":{"zürich":"70 ms"}}'],
    ['JSON with rows', JSON.stringify({ sites: expected.names, roundTripsMs: expected.roundTripsMs })],
  ])('is read from %s', (_, content) => {
    expect(read(content)).toEqual(expected);
  });

  test('keeps the round trip within a site, and drops commas from names', () => {
    expect(read(',"Portland, OR",b\n"Portland, OR",2,9')).toEqual({
      names: ['Portland OR', 'b'],
      roundTripsMs: [
        [2, 9],
        [9, 0],
      ],
    });
  });

  test.each(
    [
      ['', 'it is empty'],
      ['0,1\n1,0', 'no row names the sites'],
      [plain.replaceAll('70', ''), 'no round trip between b and zürich.'],
      [',a,b,c\na,,9,0\nb,9,,0\nc,,,', 'no round trip between a and c; b and c.'],
      [',a,b,c\na,0,9,0\nb,9,0,0\nc,0,0,0', 'no round trip between a and c; b and c.'],
      [plain.replaceAll('70', '0'), 'no round trip between b and zürich.'],
      [plain.replace('80', '-80'), 'a to zürich (line 2) is "-80", which is negative'],
      [plain.replace('70', 'slow'), 'b to zürich (line 3) is "slow", which is not a number'],
      [plain.replace('80', '80000'), 'above the limit of 2000 ms'],
      [plain.replace('80', '"1,200"'), 'Write 1200 or 1.200'],
      [plain.replace('80', '8'), 'a to zürich (line 2) is 8 ms, but zürich to a (line 4) is 80 ms'],
      [plain.replace('12.5', '12,5'), 'the row of a (line 2) has "80" in a column without a site'],
      [plain.replace(',b,', ',A,'), 'two columns are named A'],
      [`${plain}Total,92.5,82.5,150`, '"Total" looks like a summary'],
      [plain.replace('\nb,', '\nbee,'), '"b" has no row, and "bee" has no column'],
      [`${plain}b,1,2,3`, 'two rows are named b'],
      [`${plain},1,2,3`, 'a row (line 5) has round trips, but no name'],
      [`${plain}"c`, 'not valid CSV'],
      [',a\na,0', 'fewer than two sites'],
      [`,${Array.from({ length: 65 }, (_, i) => `s${i}`).join(',')}\ns0,0`, '65 sites would be used, and the limit is 64'],
      [' '.repeat(16_000_001), 'larger than 16 MB'],
      ['PK\u0003\u0004\u0014\u0000', 'as CSV UTF-8'],
      ['// June\n{"a":{"b":1}}', 'not valid JSON'],
      ['{"a":', 'not valid JSON'],
      ['[[0,1],[1,0]]', 'write JSON as'],
      ['{"sites":["a","b"],"roundTripsMs":[[0,1]]}', '2 sites, but 1 rows'],
    ].map(([content = '', cause = '']) => ({ content, cause })),
  )('is refused with the cause: $cause', ({ content, cause }) => {
    expect(() => read(content)).toThrow(cause);
    expect(() => read(content)).toThrow(expect.objectContaining({ exit: 65, message: expect.stringMatching(/^E_MATRIX: /u) }));
  });

  test('is refused as a file error if it is missing', () => {
    expect(() => readSites(join(folder, 'none.csv'))).toThrow(expect.objectContaining({ exit: 74 }));
  });
});

describe('a published table', () => {
  // As in Azure's CSV: a column of zeros without a row, a row without a column, a sparse row, and unequal directions.
  const regions = `Source,Lake East,Lake East 2,Dune Central,Reef West
Lake East,,11,0,
Lake East 2,18,,0,
Isle North,90,94,0,40
Reef West,,,,`;
  // As on IBM Cloud's page: attributes beside the tables, bold names, tables of zones, and older tables further down.
  const page = `{: #top}
## This month
| Mean (ms) | Port Ash | Elm |
| --- | :---: | :---: |
| **Port Ash** |   | 30 |
| **Elm** |  32 |  |
{: caption="June, 30 days"}

| Mean (ms) | elm_1 | elm_2 |
| --- | :---: | :---: |
| **elm_1** |  0.1 | 1.5 |
| **elm_2** |  1.5 | 0.1 |

## Last month
| Mean (ms) | Port Ash | Elm |
| --- | :---: | :---: |
| **Port Ash** |   | 50 |
| **Elm** |  50 |  |
`;

  test('may have gaps outside the chosen sites, but not between them', () => {
    expect(read(regions, ['Lake East', 'Lake East 2', 'Isle North']).roundTripsMs[0]).toEqual([0, 14.5, 90]);
    for (const site of ['Dune Central', 'Reef West'])
      expect(() => read(regions, ['Lake East', site])).toThrow(`no round trip between Lake East and ${site}.`);
  });

  test('gives each pair from the first table of a page that has it', () => {
    expect(read(page).names).toEqual(['Port Ash', 'Elm']);
    expect(read(page).roundTripsMs[0]).toEqual([0, 31]);
    expect(read(page, ['elm_1', 'elm_2']).roundTripsMs[0]).toEqual([0.1, 1.5]);
    expect(() => read(page.replace('32', 'slow'))).toThrow('Elm to Port Ash (line 6) is "slow"');
  });

  test('may have two sites in one place, and a site named data', () => {
    expect(read('{"data":{"b":0,"c":40},"b":{"c":41}}').roundTripsMs[0]).toEqual([0, 0, 40]);
  });

  test('may have hundreds of sites, of which the flags choose', () => {
    const all = [...Array(300).keys()];
    const path = join(folder, 'large.csv');
    const rows = all.map((i) => `r${i},${all.map((j) => Math.abs(i - j)).join()}`);
    writeFileSync(path, [`Source,r${all.join(',r')}`, ...rows].join('\n'));
    const { values } = flagValues(needFlags, parseFlags(needFlags, { argv: ['--member-sites=r299,r7,r20'], env: {} }));
    const { names, roundTripsMs, clients } = readNeeds({ values, operands: [path] });
    expect([names, roundTripsMs[0], clients.length]).toEqual([['r7', 'r20', 'r299'], [0, 13, 292], 3]);
    expect(pointsOf(`--round-trips ${path} --members 2 --client-sites r250`)[0]?.distance?.sites).toEqual(['r0', 'r1', 'r250']);
  });
});
