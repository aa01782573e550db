// Logs the client for browsers in to the account of a device, and prints the id of the account and its coins.
//
//     node balances.mjs <muster.xml> <ws://host:port/play of a session node> <secret of the device>
//

import { readFileSync } from 'node:fs';
import { Player } from '../../../../client/src/main/js/player.mjs';
import { Schema } from '../../../../client/src/main/js/sbe.mjs';

const [schemaFile, url, secret] = process.argv.slice(2);
const schema = new Schema(readFileSync(schemaFile, 'utf8'));
const player = new Player(schema, url, '', ({ code }) => code && console.error(code), new TextEncoder().encode(secret));

const balances = await player.balances();
console.log(`${player.accountId} ${balances.get('coins')}`);
player.logout();
