import type { Storage } from '@quorate/interface';

/**
 * Creates a storage that keeps a member's data in `directory/member.db`, and creates the directory if it is missing. Opening fails with
 * `E_DATA_LOCKED` while another member uses the directory.
 */
export function sqliteStorage(options: { readonly directory: string }): Storage;
