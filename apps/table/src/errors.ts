const dynamodb = 'com.amazonaws.dynamodb.v20120810';
const service = 'com.amazon.coral.service';

/** The name of an error of DynamoDB's API. */
export type ErrorType =
  | 'ValidationException'
  | 'SerializationException'
  | 'UnknownOperationException'
  | 'MissingAuthenticationTokenException'
  | 'IncompleteSignatureException'
  | 'InvalidSignatureException'
  | 'UnrecognizedClientException'
  | 'AccessDeniedException'
  | 'ThrottlingException'
  | 'ConditionalCheckFailedException'
  | 'IdempotentParameterMismatchException'
  | 'LimitExceededException'
  | 'ResourceInUseException'
  | 'ResourceNotFoundException'
  | 'TableNotFoundException'
  | 'TransactionCanceledException'
  | 'TransactionConflictException'
  | 'InternalServerError'
  | 'ServiceUnavailable';

/** Each error's namespace in `__type`, and its HTTP status. */
const errorTypes: Readonly<Record<ErrorType, readonly [namespace: string, status: number]>> = {
  ValidationException: ['com.amazon.coral.validate', 400],
  SerializationException: [service, 400],
  UnknownOperationException: [service, 400],
  MissingAuthenticationTokenException: [service, 400],
  IncompleteSignatureException: [service, 400],
  InvalidSignatureException: [service, 400],
  UnrecognizedClientException: [service, 400],
  AccessDeniedException: [service, 400],
  ThrottlingException: ['com.amazon.coral.availability', 400],
  ConditionalCheckFailedException: [dynamodb, 400],
  IdempotentParameterMismatchException: [dynamodb, 400],
  LimitExceededException: [dynamodb, 400],
  ResourceInUseException: [dynamodb, 400],
  ResourceNotFoundException: [dynamodb, 400],
  TableNotFoundException: [dynamodb, 400],
  TransactionCanceledException: [dynamodb, 400],
  TransactionConflictException: [dynamodb, 400],
  InternalServerError: [dynamodb, 500],
  ServiceUnavailable: [dynamodb, 503],
};

/** An error that is sent to the client. Its type and message follow DynamoDB's, because clients branch on them. */
export class ApiError extends Error {
  readonly type: ErrorType;
  /** Further fields of the response, such as `CancellationReasons`. */
  readonly fields: object;
  /** Tells apart some errors of one type, for code that words or explains them differently. It is not sent. */
  subject: 'key-schema' | 'index-key-type' | 'index-key' | 'number' | 'duplicates' | undefined;

  constructor(type: ErrorType, message: string, fields: object = {}) {
    super(message);
    this.type = type;
    this.fields = fields;
  }

  get status(): number {
    return errorTypes[this.type][1];
  }

  /** Returns the body of the response. */
  toJSON(): object {
    return { __type: `${errorTypes[this.type][0]}#${this.type}`, message: this.message, ...this.fields };
  }
}

/** Returns the error with this `subject`. */
export function about(subject: ApiError['subject'], error: ApiError): ApiError {
  return Object.assign(error, { subject });
}

/** Returns a `ValidationException`. */
export function invalid(message: string): ApiError {
  return new ApiError('ValidationException', message);
}

/** Returns the `ValidationException` that DynamoDB has for most values that break a rule. */
export function invalidParameter(message: string): ApiError {
  return invalid(`One or more parameter values were invalid: ${message}`);
}
