// Passes the packets of a generated game to the mirror of the SDK, and spells what the mirror shows.

import { compare } from './node_modules/@muster/client/dist/typed/entities.js';
import { Mirror } from './node_modules/@muster/client/dist/typed/mirror.js';
import { mismatch, parseGame } from './node_modules/@muster/client/dist/typed/shape.js';
import { Timeline } from './node_modules/@muster/client/dist/typed/timeline.js';

const SPELLED_MAX = 2_000;

const hexOf = bytes => [...bytes].map(byte => byte.toString(16).padStart(2, '0')).join('');
const bytesOf = hex => Uint8Array.from(hex.match(/../g) ?? [], pair => parseInt(pair, 16));
const hashOf = text => text.split('').reduce((hash, char) => Math.imul(31, hash) + char.charCodeAt(0) | 0, 0);

function textOf(value) {
    if (Array.isArray(value)) {
        return `[${value.map(textOf)}]`;
    }
    if (value instanceof Object) {
        const entries = value instanceof Map ? [...value.keys()].map(key => [key, value.get(key)]) :
            Object.entries(value);
        const isCounted = !(value instanceof Map) || value.size === entries.length;
        return `{${entries.filter(([, it]) => it !== null).map(it => it.map(textOf).join('=')).sort()}}` +
            (isCounted ? '' : ' has another size');
    }
    return String(typeof value === 'number' ? 4 * value : value);
}

let current, timeline, known, shownTick, reply;

async function reset(name) {
    const types = parseGame((await import(`./${name}.js`)).default.shape);
    [timeline, known, shownTick] = [new Timeline(1), new Map(), 0];
    current = new Mirror({
        onShape: shape => reply += mismatch(types.state, shape.state, 'state') ?? '',
        onState() {},
        onEvent: (_, fields) => reply += textOf(fields)
    });
}

function spellState() {
    const { state, tick } = current;
    const changes = [];
    compare(known, known = state.mobs, {
        add: (_, id) => changes.push(`+${id}`),
        remove: (_, id) => changes.push(`-${id}`)
    });
    timeline.add(shownTick = tick, state, 0);
    const y = timeline.valueAt(tick - 0.5, it => it.mobs.get(0)?.y);
    const text = textOf(state) + changes.sort().join('');
    return ` ${tick} ${y === undefined ? -1 : Math.round(12 * y)} ${text.length > SPELLED_MAX ? hashOf(text) : text}`;
}

/** Takes a step of LossyClient.java, and returns its reply. */
export async function mirror(verb, a, b) {
    reply = '';
    if (verb === 'reset') {
        await reset(a);
    } else if (verb === 'state') {
        current.onState(Number(a), bytesOf(b));
    } else if (verb === 'event') {
        current.onEvent(bytesOf(a));
    } else if (current.isAckDue) {
        reply = hexOf(current.input());
    }
    return reply + (current.tick === shownTick ? '' : spellState());
}
