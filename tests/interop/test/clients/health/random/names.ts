// Registrations and queries draw from the same few values, so that they often meet.
export const serviceNames = ['web', 'web', 'db', 'Cache', 'a-b'];
export const serviceIds = ['web', 'web1', 'web2', 'web3', 'db', 'x/1'];
export const tags = ['primary', 'v1', 'Blue', 'v1.2'];
export const addresses = ['', '127.0.0.1', '127.0.0.2', '127.0.0.3', '::1', 'host.example'];
