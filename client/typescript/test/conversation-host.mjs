// The side of a driver that faces the runner of conversations. It replaces the clock, the timers, the random numbers
// and the WebSocket of this process, so an SDK needs no hook.
import { createInterface } from 'node:readline';

export const ADDRESS = 'ws://127.0.0.1:7001/';
export const GAME = 'arena';
const START_MS = 1_000_000;

/** @type {Set<{ dueMs: number, everyMs?: number, run: () => void }>} */
const timers = new Set();
/** @type {ScriptedSocket[]} */
const sockets = [];
/** @type {string[]} */
let lines = [];
let nowMs = START_MS;
let seed = 1;

class ScriptedSocket {
    static OPEN = 1;
    readyState = 0;
    #id = sockets.push(this) - 1;

    /** @param {string} url */
    constructor(url) {
        lines.push(`connect ${this.#id} ${new URL(url).port}`);
    }

    /** @param {Uint8Array} message */
    send(message) {
        lines.push(`send ${this.#id} ${Buffer.from(message).toString('hex')}`);
    }

    close() {
        this.readyState = 3;
        lines.push(`close ${this.#id}`);
    }
}

const schedule = timer => timers.add(timer) && timer;
globalThis.WebSocket = ScriptedSocket;
globalThis.setTimeout = (run, ms = 0) => schedule({ run, dueMs: nowMs + ms });
globalThis.setInterval = (run, everyMs) => schedule({ run, dueMs: nowMs + everyMs, everyMs });
globalThis.clearTimeout = globalThis.clearInterval = timer => timers.delete(timer);
performance.now = Date.now = () => nowMs;
Math.random = () => (seed = seed * 48_271 % 0x7FFF_FFFF) / 0x7FFF_FFFF;

/** Runs the promises, and each timer at its time. @param {number} ms */
async function advance(ms) {
    for (const endMs = nowMs + ms; ;) {
        await new Promise(setImmediate);
        const [timer] = [...timers].filter(({ dueMs }) => dueMs <= endMs).sort((a, b) => a.dueMs - b.dueMs);
        nowMs = timer?.dueMs ?? endMs;
        if (!timer) {
            return;
        } else if (timer.everyMs) {
            timer.dueMs += timer.everyMs;
        } else {
            timers.delete(timer);
        }
        timer.run();
    }
}

/** Reports a result of the application. @param {...unknown} words */
export function see(...words) {
    lines.push(['sees', ...words].flat().join(' '));
}

/** Reports the end of a call. @type {<T>(verb: string, call: Promise<T>, wordsOf?: (value: T) => unknown) => void} */
export const report = (verb, call, wordsOf = () => []) => void call.then(
    value => see(verb, 'ok', wordsOf(value)),
    error => see(verb, error.isOutcomeUnknown ? 'unknown' : ['refused', error.code ?? error]));

/** @param {Uint8Array} bytes */
export const textOf = bytes => new TextDecoder().decode(bytes);

/** Ends the application as a killed process ends: its sockets close, and none of its code runs again. */
export function kill() {
    timers.clear();
    sockets.filter(({ readyState }) => readyState !== 3).forEach(socket => socket.close());
}

/**
 * Executes the commands of the runner.
 *
 * @param {() => Record<string, (argument: string) => unknown>} newVerbs returns the verbs of a new application.
 * @param {string[]} features those that are no verbs.
 */
export async function serve(newVerbs, features) {
    let verbs = newVerbs();
    const commands = {
        features: () => lines.push(['features', ...features, ...Object.keys(verbs)].join(' ')),
        start: number => {
            kill();
            [nowMs, seed, verbs] = [START_MS, Number(number), newVerbs()];
        },
        advance: ms => advance(Number(ms)),
        opened: id => Object.assign(sockets[id], { readyState: 1 }).onopen?.(),
        closed: id => Object.assign(sockets[id], { readyState: 3 }).onclose?.({}),
        receive: (id, hex) => sockets[id].onmessage?.({ data: Uint8Array.from(Buffer.from(hex, 'hex')).buffer }),
        app: (verb, ...words) => void verbs[verb](words.join(' '))
    };
    for await (const line of createInterface({ input: process.stdin })) {
        const [command, ...words] = line.split(' ');
        await commands[command](...words);
        await advance(0);
        process.stdout.write([...lines, 'done\n'].join('\n'));
        lines = [];
    }
}
