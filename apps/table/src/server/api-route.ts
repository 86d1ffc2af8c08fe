import type { IncomingMessage, ServerResponse } from 'node:http';
import { readBody } from '@quorate/server/service';
import { DelayedRejections } from '@quorate/server/internal';
import type { HttpTarget, Metrics, ServiceApiOptions, ServiceContext } from '@quorate/server/service';
import { ApiError, invalid } from '../errors.ts';
import { isOperation } from '../requests/check-request.ts';
import { parseBody } from './parse-body.ts';
import { requestLimits, RequestQueues } from './request-memory.ts';
import type { RequestLimits } from './request-memory.ts';
import { sendApiError, sendApiResponse } from './responses.ts';
import type { Authenticate } from './server-context.ts';

interface ApiRouteParts extends Partial<RequestLimits> {
  readonly call: (operation: string, json: unknown) => Promise<object>;
  readonly authenticate: Authenticate;
  readonly onError: (error: unknown) => void;
}

const targetPrefix = 'DynamoDB_20120810.';
const durationBounds = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

const throttled = new ApiError('ThrottlingException', 'This node has too many requests in flight. Try again after a pause');
const noTarget = new ApiError('UnknownOperationException', `The header X-Amz-Target must be ${targetPrefix}OPERATION`);

/** Returns the handler of `POST /`, which speaks DynamoDB's wire format. */
export function apiRoute(
  { host, metrics, flags }: Pick<ServiceContext, 'host' | 'metrics'> & { readonly flags: { readonly maxRequestBytes: number } },
  { call, authenticate, onError, ...limits }: ApiRouteParts,
): ServiceApiOptions['serve'] {
  const { maxInFlight, maxBodyBytes, maxJsonValues, runningBytes } = { ...requestLimits(Infinity), ...limits };
  const queues = new RequestQueues(runningBytes);
  const rejections = new DelayedRejections(host);
  const record = requestMetrics(metrics);
  const inFlight = { requests: 0, bytes: 0 };
  const help = 'Requests to the API that have arrived and are not answered yet.';
  metrics.collect(() => [{ kind: 'gauge', name: 'quorate_table_requests_in_flight', help, value: inFlight.requests }]);

  const execute = async (
    request: IncomingMessage,
    target: HttpTarget,
    operation: string,
    body: Buffer | undefined,
  ): Promise<object> => {
    if (body === undefined) throw invalid(`Request size exceeded ${flags.maxRequestBytes} bytes`);
    authenticate(request, target, body);
    if (operation === '') throw noTarget;
    const bytes = body.length;
    if (bytes > maxBodyBytes) throw invalid(`Request size exceeded the ${maxBodyBytes} bytes that the heap of this node allows`);
    if (inFlight.requests >= maxInFlight.requests || inFlight.bytes + bytes > maxInFlight.bytes) throw throttled;
    inFlight.requests++;
    inFlight.bytes += bytes;
    try {
      return await queues.run(operation, bytes, () => call(operation, parseBody(body, maxJsonValues)));
    } finally {
      inFlight.requests--;
      inFlight.bytes -= bytes;
    }
  };

  const respond = async (
    response: ServerResponse,
    operation: string,
    startMs: number,
    result: Promise<object>,
  ): Promise<void> => {
    let error: ApiError | undefined;
    try {
      sendApiResponse(response, 200, await result);
    } catch (caught) {
      if (!(caught instanceof ApiError)) onError(caught);
      error = caught instanceof ApiError ? caught : new ApiError('InternalServerError', 'Internal server error');
      if (error === throttled) rejections.add(() => sendApiError(response, throttled));
      else sendApiError(response, error);
    }
    record(operation, host.monotonicMs() - startMs, error);
  };

  return (request, response, target) => {
    const header = request.headers['x-amz-target'];
    const operation = typeof header === 'string' && header.startsWith(targetPrefix) ? header.slice(targetPrefix.length) : '';
    readBody(request, response, flags.maxRequestBytes, (body) => {
      void respond(response, operation, host.monotonicMs(), execute(request, target, operation, body));
    });
  };
}

function requestMetrics(metrics: Metrics): (operation: string, durationMs: number, error: ApiError | undefined) => void {
  const seriesOf = (operation: string) => ({
    requests: metrics.counter('quorate_table_requests_total', 'Answered requests to the API, including errors.', { operation }),
    durations: metrics.histogram('quorate_table_request_duration_seconds', 'From the arrival of a request to its answer.', {
      bounds: durationBounds,
      labels: { operation },
    }),
  });
  const known = new Map<string, ReturnType<typeof seriesOf>>();
  return (name, durationMs, error) => {
    // Clients must not be able to create series.
    const operation = isOperation(name) ? name : 'unknown';
    let series = known.get(operation);
    if (series === undefined) known.set(operation, (series = seriesOf(operation)));
    series.requests.add(1);
    series.durations.observe(durationMs / 1000);
    if (error !== undefined)
      metrics.counter('quorate_table_errors_total', 'Requests to the API that failed.', { operation, error: error.type }).add(1);
  };
}
