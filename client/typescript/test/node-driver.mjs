// Replies to each line of its input with the result of that step: node node-driver.mjs ws://host:port/

import { createInterface } from 'node:readline';
import { execute } from './driver.mjs';
import { uncalled } from './uncalled.mjs';

for await (const line of createInterface({ input: process.stdin })) {
    process.stdout.write(`${line === 'uncalled' ? [...uncalled].join(' ') : await execute(process.argv[2], line)}\n`);
}
process.exit();
