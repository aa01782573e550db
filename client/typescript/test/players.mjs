// The players and the operator of the scenarios. Whoever starts them runs each line of output that begins with
// "muster " as a command, and replies with an empty line.

import { once } from 'node:events';
import { afterEach } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@muster/client';

const WAIT_MS = 120_000;
const clients = [];
let names = 0;

afterEach(() => Promise.all(clients.splice(0).map(client => client.logout())));

/** Returns the options of a new player with an account. They have its storage, so a second login is a reload. */
export function guest() {
    const items = new Map();
    const storage = { getItem: key => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) };
    return { auth: { guest: `ts${process.pid}x${++names}` }, storage };
}

export async function login(options = guest()) {
    const client = await connect(process.argv[2], options);
    clients.push(client);
    return client;
}

export async function operate(command) {
    process.stdout.write(`\nmuster ${command}\n`);
    await once(process.stdin.resume(), 'data');
    process.stdin.pause();
}

/** Returns the first result of a function that is truthy. */
export async function until(probe) {
    for (const endMs = Date.now() + WAIT_MS; Date.now() < endMs; await sleep(100)) {
        const result = await probe();
        if (result) {
            return result;
        }
    }
    throw new Error(`never true: ${probe}`);
}

/** Returns an array that collects the first value of each event. */
export function collect(emitter, name) {
    const values = [];
    emitter.on(name, value => values.push(value));
    return values;
}
