// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { removeTemporary, retryWhileHeld } from './node/held-files.ts';
export { ignoreFile } from './identity/make-directory.ts';
export { absolutePath, workingDirectory } from './node/absolute-path.ts';
export { overlayDisk } from './node/overlay-disk.ts';
