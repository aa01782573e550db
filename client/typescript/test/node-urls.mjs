// Prints the addresses that a cluster names, and ends when it has reconnected: node node-urls.mjs ws://host:port/

import { connect } from '../bundle/muster-client.js';

const client = await connect(process.argv[2], { auth: { visitor: 'Urla' } });
console.log(`nodes: ${client.sessionNodes.map(({ url }) => url).join(' ')}.`);
await new Promise(resolve => client.on('connection', state => state === 'online' && resolve()));
await client.logout();
process.exit();
