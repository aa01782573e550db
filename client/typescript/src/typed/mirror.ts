// A player's copy of the state of a typed game. It learns the types from the game.

import { textOf } from '../codec.js';
import { parseGame, type GameShape } from './shape.js';
import { Slots } from './slots.js';
import { read, write } from './values.js';

const SHAPE_KEY = 63;
const FIRST_PART_KEY = 32;
const FIRST_LARGE_PART_KEY = 80;
const NOTICE = /^record 3 state - format2-for-a-newer-SDK (\d+)/;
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

    /** Returns the number in a run without slots, which is the tick of an event; otherwise 0. */
    runs(set: (slot: number, value: number) => void): number {
        for (let slot = 0; this.at < this.bytes.length;) {
            const [skip, count] = [this.varint(), this.bytes[this.at++]];
            if (count === 0) {
                return skip;
            }
            slot += skip;
            for (let left = count; left > 0; left--) {
                const zigzag = this.varint();
                set(slot++, zigzag >>> 1 ^ -(zigzag & 1));
            }
        }
        return 0;
    }
}

/** A delta whose parts are arriving. Its count is 0 until the last part has arrived. */
interface Delta {
    tick: number;
    base: number;
    count: number;
    parts: Reader[];
}

function varint(value: number): number[] {
    return value >>> 7 ? [value & 0x7F | 0x80, ...varint(value >>> 7)] : [value];
}

export class Mirror {
    shape?: GameShape;
    state?: unknown;

    /** 0 before the first whole state. */
    tick = 0;

    #slots = new Slots(new Int32Array(0));
    #reportedTick = 0;
    #hasGap = false;

    /** The pieces of the shape of format 2, and their number once it is known. */
    #pieces: Uint8Array[] = [];
    #piecesCount = 0;

    /** A whole state and a delta. A spectator gets both, in any order. */
    #deltas: Delta[] = [0, 1].map(() => ({ tick: 0, base: 0, count: 0, parts: [] }));

    /** The parts for a spectator that have arrived as events before the shape. */
    #early: Uint8Array[] = [];

    /** The events that wait for the shape or for the state of a tick, and those behind them. */
    #waiting: { tick: number, deliver: () => void }[] = [];

    constructor(private readonly listener: MirrorListener) {}

    /** True if the game should be told the tick of this state. Every input does so. */
    get isAckDue(): boolean {
        return this.#hasGap || this.tick !== this.#reportedTick;
    }

    /** True if the game must learn of this state for certain, so that a lost acknowledgement would do harm. */
    get isBehind(): boolean {
        return this.#hasGap;
    }

    /** Returns the tick for an acknowledgement without an input, or 0 if the game knows that tick. */
    reportTick(): number {
        const tick = this.tick === this.#reportedTick ? 0 : this.tick;
        this.#reportedTick = this.tick;
        return tick;
    }

    /** Returns false if the state is not typed. */
    onState(key: number, payload: Uint8Array): boolean {
        if (key >= SHAPE_KEY && key < FIRST_LARGE_PART_KEY) {
            this.#onPiece(key, payload);
        } else if (key >= FIRST_PART_KEY) {
            this.#onPart(key, new Reader(payload, 0));
        }
        return key >= FIRST_PART_KEY;
    }

    /** @param deliverRaw is called for an event that is not typed, in its order with the others. */
    onEvent(payload: Uint8Array, deliverRaw?: () => void): void {
        const [mark, kind] = payload;
        if (mark !== EVENT_MARK) {
            this.#waiting.push({ tick: -1, deliver: () => deliverRaw?.() });
        } else if (kind !== DELTA_EVENT) {
            const tick = kind === REFUSAL_EVENT ? 0 : new Reader(payload, 2).runs(() => {});
            this.#waiting.push({ tick, deliver: () => this.#emit(kind, payload) });
        } else if (this.shape) {
            this.#onPart(FIRST_PART_KEY, new Reader(payload, 2));
        } else {
            this.#early.push(payload);
        }
        this.release();
    }

    /** Delivers the events up to a tick. When the seat is closed, no further state comes for the others. */
    release(tick = this.shape ? this.tick : -1): void {
        while (this.#waiting.length > 0 && this.#waiting[0].tick <= tick) {
            this.#waiting.shift()?.deliver();
        }
    }

    #emit(kind: number, payload: Uint8Array): void {
        if (kind === REFUSAL_EVENT) {
            this.listener.onEvent('InputRefused', { reason: textOf(payload.subarray(2)) });
        } else if (this.shape) {
            const [name, { shape }] = [...this.shape.events.members][kind - FIRST_DECLARED_EVENT];
            const values = new Int32Array(shape.slots);
            new Reader(payload, 2).runs((slot, value) => values[slot] = value);
            this.listener.onEvent(name, read(shape, new Slots(values), 0));
        }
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

    #onPiece(key: number, payload: Uint8Array): void {
        if (this.shape) {
            return;
        }
        let text = key === SHAPE_KEY ? textOf(payload) : '';
        this.#piecesCount ||= Number(NOTICE.exec(text)?.[1] ?? 0);
        if (key > SHAPE_KEY) {
            this.#pieces[key - SHAPE_KEY - 1] = payload;
        }
        if (this.#piecesCount > 0) {
            const isWhole = this.#pieces.filter(Boolean).length === this.#piecesCount;
            text = isWhole ? textOf(Uint8Array.from(this.#pieces.splice(0).flatMap(piece => [...piece]))) : '';
        }
        if (text) {
            this.shape = parseGame(text);
            this.#slots = new Slots(new Int32Array(this.shape.state.slots));
            this.listener.onShape(this.shape);
            this.#early.splice(0).forEach(event => this.onEvent(event));
            this.#apply();
        }
    }

    #onPart(key: number, part: Reader): void {
        const header = part.bytes[part.at++];
        const tick = part.varint();
        const base = tick - part.varint();
        const delta = this.#deltas[Number(base > 0)];
        if (tick <= this.tick || tick < delta.tick) {
            return;
        }
        if (tick !== delta.tick || base !== delta.base) {
            Object.assign(delta, { tick, base, count: 0, parts: [] });
        }
        const number = key < SHAPE_KEY ? header & ~LAST_PART : key - FIRST_LARGE_PART_KEY;
        delta.parts[number] = part;
        delta.count = header & LAST_PART ? number + 1 : delta.count;
        this.#hasGap ||= base > this.tick;
        this.#apply();
    }

    #apply(): void {
        for (const { tick, base, count, parts } of this.#deltas) {
            if (this.shape && count > 0 && base <= this.tick && tick > this.tick &&
                parts.filter(Boolean).length === count) {
                const slots = this.#slots = new Slots(this.#slots.values);
                const whole = base === 0 ? new Int32Array(slots.values.length) : undefined;
                parts.splice(0).forEach(part =>
                    part.runs((slot, value) => whole ? whole[slot] = value : slots.set(slot, value)));
                whole?.forEach((value, slot) => slots.set(slot, value));
                this.state = read(this.shape.state, slots, 0, this.state);
                this.tick = tick;
                this.listener.onState(this.state, tick);
            }
        }
        this.release();
    }
}
