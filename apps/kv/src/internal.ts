// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { replyHeadBytes } from './store/encoding/reply.ts';
export { renewCommand } from './store/leases/lease-commands.ts';
