/** The flags with which a directory is opened for a sync. Windows flushes only a handle with write access, which POSIX refuses. */
export function directorySyncFlags(platform: string): 'r' | 'r+' {
  return platform === 'win32' ? 'r+' : 'r';
}

/** Returns true for the errors of file systems that cannot sync directories, such as the shared folders of some virtual machines. */
export function lacksDirectorySync(error: unknown): boolean {
  const { code = '' } = (error ?? {}) as { readonly code?: string };
  return ['EPERM', 'EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EISDIR', 'EBADF'].includes(code);
}
