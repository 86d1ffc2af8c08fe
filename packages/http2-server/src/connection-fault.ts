/** A client's fault that ends its connection. The message goes into the GOAWAY frame. */
export class ConnectionFault extends Error {
  readonly errorCode: number;

  constructor(errorCode: number, message: string) {
    super(message);
    this.errorCode = errorCode;
  }
}
