import { ConsensusError } from '@quorate/interface';
import { CommandError, httpErrorOf } from '@quorate/server/service';
import type { HttpError } from '@quorate/server/service';
import { ApiError } from '../../errors.ts';

/** The refusal of a request to one of the cluster's routes. It had no effect. */
export class RouteError extends Error implements HttpError {
  readonly status: number;
  readonly code: string;
  readonly outcome = 'not-applied';

  constructor(status: number, code: string, text: string) {
    super(`${code}: ${text}`);
    this.status = status;
    this.code = code;
  }
}

/** Converts what a route has thrown. Returns undefined for an error that nobody expected. */
export function routeErrorOf(error: unknown): HttpError | undefined {
  if (error instanceof RouteError) return error;
  if (error instanceof CommandError) return { status: 400, code: error.code, message: error.message, outcome: 'not-applied' };
  if (error instanceof ApiError)
    return new RouteError(
      403,
      'E_PERMISSION',
      `sign this request with an access key, for the service dynamodb. ${error.message}`,
    );
  if (!(error instanceof ConsensusError)) return undefined;
  const { status, ...fields } = httpErrorOf(error);
  if (error.code === 'E_NO_SPACE') return { ...fields, status: 404 };
  return {
    ...fields,
    status: ['E_USAGE', 'E_SPACE_EXISTS', 'E_PLACEMENT', 'E_ABORTED'].includes(error.code) ? 409 : status,
  };
}
