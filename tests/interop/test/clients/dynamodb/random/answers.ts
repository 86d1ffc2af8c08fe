import { type Call, indexKeys } from './item-calls.ts';
import type { Json } from './values.ts';

/** A response, without what DynamoDB leaves open: the order of sets, scans and batches, and identifiers and times. */
export interface Answer {
  readonly status: number;
  readonly type?: string;
  readonly message?: string;
  readonly result?: Json;
}

/** The service runs without access keys here, and dynalite only looks at the form of a signature. */
const headers = {
  'content-type': 'application/x-amz-json-1.0',
  'x-amz-date': '20260101T000000Z',
  authorization: 'AWS4-HMAC-SHA256 Credential=interop/20260101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0',
};

const unordered = new Set(['SS', 'NS', 'BS', 'Tags']);
const ofOneServer = /^(?:TableId|.*DateTime|.*Arn|NumberOfDecreasesToday)$/;

function sorted(values: unknown): unknown[] {
  const texts = (values as unknown[]).map((value) => JSON.stringify(value));
  return texts.toSorted().map((text): unknown => JSON.parse(text));
}

function normalise(name: string, value: unknown): unknown {
  if (ofOneServer.test(name)) return undefined;
  if (Array.isArray(value)) return unordered.has(name) ? sorted(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(name === 'Responses' ? entries.map(([table, items]) => [table, sorted(items)]) : entries);
}

/** Sends one request. */
export async function send(url: string, { operation, request }: Call): Promise<Answer> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { ...headers, 'x-amz-target': `DynamoDB_20120810.${operation}` },
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(20_000),
  });
  // dynalite answers with an empty string where there is no result.
  const body = (JSON.parse(await response.text(), normalise) as Json | '') || {};
  if (response.ok) return { status: response.status, result: body };
  return { status: response.status, type: String(body['__type']), message: (body['message'] ?? body['Message'] ?? '') as string };
}

/** Sends a call, and for a query or a scan goes on to its last page and its last segment. */
export async function answerTo(url: string, call: Call): Promise<Answer> {
  const { operation, request } = call;
  if (operation !== 'Query' && operation !== 'Scan') return send(url, call);
  const pages: Json[] = [];
  let next: Json | undefined = request;
  while (next !== undefined) {
    const answer = await send(url, { operation, request: next });
    if (answer.result === undefined) return answer;
    if (pages.push(answer.result) > 200) throw new Error(`the pages of ${JSON.stringify(call)} at ${url} do not end`);
    const ExclusiveStartKey = answer.result['LastEvaluatedKey'];
    const Segment: number = Number(next['Segment']) + 1;
    if (ExclusiveStartKey !== undefined) next = { ...next, ExclusiveStartKey };
    else next = Segment < Number(request['TotalSegments']) ? { ...request, Segment } : undefined;
  }
  return { status: 200, result: resultOfPages(call, pages) };
}

function resultOfPages({ operation, request }: Call, pages: readonly Json[]): Json {
  const index = request['IndexName'] as string | undefined;
  if (operation === 'Query' && (index === undefined || index === 'inverted')) return { pages };
  const sum = (field: string) => pages.reduce((total, page) => total + Number(page[field]), 0);
  const items = pages.flatMap((page) => (page['Items'] ?? []) as Json[]);
  const sortKey = operation === 'Query' && index !== undefined ? indexKeys[index].at(1) : undefined;
  const order = sortKey === undefined ? [] : items.map((item) => item[sortKey]);
  return { Items: sorted(items), order, Count: sum('Count'), ScannedCount: sum('ScannedCount') };
}
