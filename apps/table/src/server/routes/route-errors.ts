import { ConsensusError } from '@quorate/interface';
import { httpErrorOf } from '@quorate/server/service';
import type { HttpError } from '@quorate/server/service';
import { ApiError } from '../../errors.ts';
import { inTermsOfTags } from '../../tables/tags.ts';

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

/** The library advises a program. This is what an operator does instead. */
const terms: readonly (readonly [program: RegExp, operator: string])[] = [
  [/Call drain first/u, 'POST to /v1/members/ID/drain first'],
  [
    /call listGroups to see why, or undrain/u,
    'ask again to keep waiting, see /v1/partitions for the reason, or POST to /v1/members/ID/undrain',
  ],
  [/ of the space /gu, ' of the table '],
  [/Call listNodes/u, 'GET /v1/members'],
  [/pass \{ force: true \}.*/u, 'add ?force=true. Those partitions then refuse writes and consistent reads for good.'],
];

/** Converts what a route has thrown. Returns undefined for an error that nobody expected. */
export function routeErrorOf(error: unknown): HttpError | undefined {
  if (error instanceof RouteError) return error;
  if (error instanceof ApiError)
    return new RouteError(
      403,
      'E_PERMISSION',
      `sign this request with an access key, for the service dynamodb. ${error.message}`,
    );
  if (!(error instanceof ConsensusError)) return undefined;
  const { status, ...fields } = httpErrorOf(error);
  const given = error.code === 'E_PLACEMENT' ? inTermsOfTags(error.message) : error.message;
  const message = terms.reduce((text, [program, operator]) => text.replace(program, operator), given);
  return { ...fields, message, status: ['E_USAGE', 'E_PLACEMENT', 'E_ABORTED'].includes(error.code) ? 409 : status };
}
