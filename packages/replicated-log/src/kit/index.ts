/**
 * A kit for writing a log-based consensus protocol. The author declares messages and writes handlers; `defineProtocol` turns them
 * into a core and its codec. Unlike the main entry of this package, these exports are stable.
 *
 * @packageDocumentation
 */

export { defineProtocol } from './define-protocol.ts';
export type { LogSlice, MessageOf, ProtocolHandlers, ProtocolMember } from './protocol.ts';
