// A player's copy of the state of a typed game. It learns the types from the game.

import { textOf } from '../codec.js';
import { parseGame, type GameShape } from './shape.js';
import { read, write } from './values.js';

const SHAPE_KEY = 63;
const FIRST_PART_KEY = 32;
const EVENT_MARK = 0xF5;
const DELTA_EVENT = 0;
const REFUSAL_EVENT = 1;
const FIRST_DECLARED_EVENT = 2;
const LAST_PART = 0x80;
const RUN_MAX = 127;

export interface MirrorListener {
    onShape(shape: GameShape): void;
    onState(state: unknown, tick: number): void;
    onEvent(name: string, fields: unknown): void;
}

class Reader {
    constructor(readonly bytes: Uint8Array, public at: number) {}

    varint(): number {
        let value = 0;
        for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
            byte = this.bytes[this.at++] ?? 0;
            value |= (byte & 0x7F) << shift;
        }
        return value;
    }

    runs(slots: Int32Array): Int32Array {
        for (let slot = 0; this.at < this.bytes.length;) {
            slot += this.varint();
            for (let left = this.bytes[this.at++]; left > 0; left--) {
                const zigzag = this.varint();
                slots[slot++] = zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
        return slots;
    }
}

function varint(value: number): number[] {
    return value >>> 7 ? [value & 0x7F | 0x80, ...varint(value >>> 7)] : [value];
}

export class Mirror {
    shape?: GameShape;
    state?: unknown;

    /** 0 before the first whole state. */
    tick = 0;

    #slots: Int32Array = new Int32Array(0);
    #reportedTick = 0;
    #hasGap = false;

    /** The delta whose parts are arriving. Its count is 0 until the last part has arrived. */
    #delta = { tick: 0, base: 0, count: 0, parts: [] as Reader[] };

    /** The events that have arrived before the shape. */
    #early: Uint8Array[] = [];

    constructor(private readonly listener: MirrorListener) {}

    /** True if the game should be told the tick of this state. Every input does so. */
    get isAckDue(): boolean {
        return this.#hasGap || this.tick !== this.#reportedTick;
    }

    /** Returns false if the state is not typed. */
    onState(key: number, payload: Uint8Array): boolean {
        if (key === SHAPE_KEY && !this.shape) {
            this.shape = parseGame(textOf(payload));
            this.listener.onShape(this.shape);
            this.#apply();
            this.#early.splice(0).forEach(event => this.onEvent(event));
        } else if (key >= FIRST_PART_KEY && key < SHAPE_KEY) {
            this.#onPart(new Reader(payload, 0));
        }
        return key >= FIRST_PART_KEY;
    }

    /** Returns false if the event is not typed. */
    onEvent(payload: Uint8Array): boolean {
        const [mark, kind] = payload;
        if (mark !== EVENT_MARK) {
            return false;
        } else if (!this.shape) {
            this.#early.push(payload);
        } else if (kind === DELTA_EVENT) {
            this.#onPart(new Reader(payload, 2));
        } else if (kind === REFUSAL_EVENT) {
            this.listener.onEvent('InputRefused', { reason: textOf(payload.subarray(2)) });
        } else {
            const [name, { shape }] = [...this.shape.events.members][kind - FIRST_DECLARED_EVENT];
            this.listener.onEvent(name, read(shape, new Reader(payload, 2).runs(new Int32Array(shape.slots)), 0));
        }
        return true;
    }

    /** Returns an input, or without a name a mere acknowledgement. Throws a RangeError if it does not fit. */
    input(name?: string, values?: unknown, ticksBehind = 0): Uint8Array {
        const inputs = [...this.shape?.inputs.members ?? []];
        const number = inputs.findIndex(([declared]) => declared === name) + 1;
        if (name !== undefined && number === 0) {
            throw new RangeError(`the game has no input ${name}`);
        }
        const bytes = [number, ...varint(this.tick), ...varint(ticksBehind)];
        if (name !== undefined) {
            const { shape } = inputs[number - 1][1];
            const slots = new Int32Array(shape.slots);
            write(shape, values, slots, 0, name);
            let next = 0;
            let countAt = -1;
            slots.forEach((value, slot) => {
                if (value !== 0) {
                    if (countAt < 0 || slot !== next || bytes[countAt] === RUN_MAX) {
                        countAt = bytes.push(...varint(slot - next), 0) - 1;
                    }
                    bytes[countAt]++;
                    bytes.push(...varint(value << 1 ^ value >> 31));
                    next = slot + 1;
                }
            });
        }
        this.#reportedTick = this.tick;
        this.#hasGap = false;
        return Uint8Array.from(bytes);
    }

    #onPart(part: Reader): void {
        const header = part.bytes[part.at++];
        const tick = part.varint();
        const base = tick - part.varint();
        if (tick <= this.tick || tick < this.#delta.tick) {
            return;
        }
        if (tick !== this.#delta.tick || base !== this.#delta.base) {
            this.#delta = { tick, base, count: 0, parts: [] };
        }
        this.#delta.parts[header & ~LAST_PART] = part;
        this.#delta.count = header & LAST_PART ? (header & ~LAST_PART) + 1 : this.#delta.count;
        this.#hasGap ||= base > this.tick;
        this.#apply();
    }

    #apply(): void {
        const { tick, base, count, parts } = this.#delta;
        if (!this.shape || count === 0 || base > this.tick || parts.filter(Boolean).length < count) {
            return;
        }
        const slots = base === 0 ? new Int32Array(this.shape.state.slots) : this.#slots.slice();
        parts.forEach(part => part.runs(slots));
        this.state = read(this.shape.state, slots, 0, { slots: this.#slots, value: this.state });
        this.#slots = slots;
        this.#delta.count = 0;
        this.tick = tick;
        this.listener.onState(this.state, tick);
    }
}
