const mib = 1024 * 1024;

export const maxKeyBytes: number = 16 * 1024;
export const maxSteps = 10_000;
export const maxSettingsLength: number = 64 * 1024;
/** What a command needs besides its steps: the participants of a transaction, and the transactions to forget. */
export const commandHeadroom: number = 64 * 1024;
/** The heap of a record besides its key: its entry, its typed array and that array's buffer. */
export const recordHeapBytes = 288;

// State machines apply the following numbers, so they are part of the format.

/** A slice with one record of this size still fits into a command. */
export const maxRecordBytes: number = mib;
/** The size of the results of the steps in one partition, which must fit into a response between nodes. */
export const maxResultBytes: number = 15 * mib;
/** The size of the records that the steps in one partition may write. */
export const maxWrittenBytes: number = 32 * mib;
/** The memory that a record needs besides its key and its value. It counts towards the size of a partition. */
export const recordOverheadBytes = 200;
