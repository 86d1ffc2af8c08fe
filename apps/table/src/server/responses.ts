import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { crc32 } from 'node:zlib';
import { sendBody } from '@quorate/server/service';
import type { ApiError } from '../errors.ts';

/** Sends a response in DynamoDB's wire format. */
export function sendApiResponse(response: ServerResponse, status: number, body: object): void {
  const text = JSON.stringify(body);
  const headers = { 'Content-Type': 'application/x-amz-json-1.0', 'x-amzn-RequestId': randomUUID(), 'x-amz-crc32': crc32(text) };
  sendBody(response, status, headers, text);
}

export function sendApiError(response: ServerResponse, error: ApiError): void {
  sendApiResponse(response, error.status, error);
}
