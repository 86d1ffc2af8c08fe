// Every Node process under Wine loads this file first. It works around flaws of Wine, and leaves the rules of Windows as they are.
const fs = require('node:fs');
const { Socket } = require('node:net');

// Wine refuses the socket options for keep-alive probes, which makes every `fetch` fail.
Socket.prototype.setKeepAlive = function () {
  return this;
};

// Wine shows pnpm's links as ordinary folders, in which a package does not find its dependencies. Only the native function resolves them.
const { native } = fs.realpathSync;
fs.realpathSync = Object.assign((path, options) => native(path, options), { native });
