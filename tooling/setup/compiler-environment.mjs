import process from 'node:process';

/**
 * The environment for the compiler and the type-aware linter. Both are written in Go and keep most of what they allocate, so collecting
 * less often saves CPU time. Tests do not get this setting, because they measure etcd, which would obey it too.
 */
export function compilerEnvironment(env = process.env) {
  return { GOGC: '400', GOMEMLIMIT: '3GiB', ...env };
}
