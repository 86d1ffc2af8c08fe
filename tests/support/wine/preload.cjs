// Every Node process under Wine loads this file first. It works around flaws of Wine, and leaves the rules of Windows as they are.
const fs = require('node:fs');
const { Socket } = require('node:net');

// Wine refuses the socket options for keep-alive probes, which makes every `fetch` fail.
Socket.prototype.setKeepAlive = function () {
  return this;
};

// Wine shows pnpm's links as ordinary folders, in which a package does not find its dependencies. Only the native function resolves them.
// That one is slow under Wine, so it is asked once for each package, and not for each import.
const { realpathSync } = fs;
const packageFolder = /^.*\\node_modules\\(?:@[^\\]+\\)?[^\\]+/u;
const targets = new Map();
const targetOf = (link) => targets.get(link) ?? targets.set(link, realpathSync.native(link)).get(link);
fs.realpathSync = (path, options) => realpathSync(path, options).replace(packageFolder, targetOf);
fs.realpathSync.native = realpathSync.native;
