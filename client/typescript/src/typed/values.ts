// Converts between the slots of a shape and plain values.

import { bytesOf, textOf } from '../codec.js';
import { slotOf, type Shape } from './shape.js';

type Fields = Record<string, unknown>;

/** A value that was read before, with the slots that it was read from. */
interface Earlier {
    slots: Int32Array;
    value: unknown;
}

const bits = new DataView(new ArrayBuffer(8));

/** An object whose slots are as in the earlier value is that same object, so `===` tells what has changed. */
export function read(shape: Shape, slots: Int32Array, at: number, earlier?: Earlier): unknown {
    const { kind, element } = shape;
    if (earlier?.value !== undefined && isEqual(slots, earlier.slots, at, at + shape.slots)) {
        return earlier.value;
    }
    const inner = (value: unknown): Earlier | undefined => earlier && { slots: earlier.slots, value };
    if (element && kind === 'list') {
        const old = earlier?.value as unknown[] | undefined;
        return Array.from({ length: slots[at] }, (_, i) => read(element, slots, slotOf(shape, at, i), inner(old?.[i])));
    }
    if (element) {
        const old = earlier?.value as Map<number, unknown> | undefined;
        const places = Array.from({ length: shape.max }, (_, i) => slotOf(shape, at, i)).filter(it => slots[it - 1]);
        return new Map(places.map(it => [slots[it - 1] - 1, read(element, slots, it,
            inner(earlier?.slots[it - 1] === slots[it - 1] ? old?.get(slots[it - 1] - 1) : undefined))]));
    }
    if (kind === 'record') {
        const old = earlier?.value as Fields | undefined;
        return Object.fromEntries([...shape.members].map(([name, member]) =>
            [name, read(member.shape, slots, at + member.offset, inner(old?.[name]))]));
    }
    return readScalar(shape, slots, at);
}

function isEqual(one: Int32Array, other: Int32Array, from: number, to: number): boolean {
    while (from < to && one[from] === other[from]) {
        from++;
    }
    return from === to;
}

function readScalar({ kind, names }: Shape, slots: Int32Array, at: number): unknown {
    bits.setInt32(0, slots[at], true);
    bits.setInt32(4, slots[at + 1] ?? 0, true);
    switch (kind) {
        case 'bool': return slots[at] !== 0;
        case 'float': return bits.getFloat32(0, true);
        case 'long': return bits.getBigInt64(0, true);
        case 'double': return bits.getFloat64(0, true);
        case 'enum': return names[slots[at]];
        case 'text': return textOf(Uint8Array.from({ length: slots[at] }, (_, i) => slots[at + 1 + (i >> 2)] >> 8 * i));
        default: return slots[at];
    }
}

/** Writes an argument into slots that are zero. One that is missing gets the valid value nearest to zero. */
export function write(shape: Shape, value: unknown, slots: Int32Array, at: number, path: string): void {
    const { kind, element, min, max } = shape;
    const require = (isValid: boolean, expected: string): void => {
        if (!isValid) {
            throw new RangeError(`${path} must be ${expected}, not ${String(value)}`);
        }
    };
    if (kind === 'record') {
        const fields = (value ?? {}) as Fields;
        require(Object.keys(fields).every(name => shape.members.has(name)), [...shape.members.keys()].join(', '));
        shape.members.forEach((it, name) => write(it.shape, fields[name], slots, at + it.offset, `${path}.${name}`));
    } else if (element) {
        const list = (value ?? []) as unknown[];
        require(Array.isArray(list) && list.length <= max, `an array of at most ${max}`);
        slots[at] = list.length;
        list.forEach((it, i) => write(element, it, slots, slotOf(shape, at, i), path));
    } else if (kind === 'text') {
        const bytes = bytesOf(String(value ?? ''));
        require(bytes.length <= max, `at most ${max} bytes`);
        slots[at] = bytes.length;
        bytes.forEach((byte, i) => slots[at + 1 + (i >> 2)] |= byte << 8 * i);
    } else if (kind === 'enum' || kind === 'bool') {
        slots[at] = value === undefined ? 0 :
            kind === 'bool' ? Number(Boolean(value)) : shape.names.indexOf(`${value}`);
        require(slots[at] >= 0, shape.names.join(' or '));
    } else {
        const number = (value ?? Math.max(min, Math.min(0, max))) as number;
        require(kind === 'long' || (kind === 'double' ? Number.isFinite(number) :
            number >= min && number <= max && (kind === 'float' || Number.isInteger(number))),
            `${kind} ${min} to ${max}`);
        writeNumber(kind, number, slots, at);
    }
}

function writeNumber(kind: string, number: number, slots: Int32Array, at: number): void {
    switch (kind) {
        case 'long': bits.setBigInt64(0, BigInt(number), true); break;
        case 'double': bits.setFloat64(0, number, true); break;
        case 'float': bits.setFloat32(0, number, true); break;
        default: bits.setInt32(0, number, true);
    }
    slots[at] = bits.getInt32(0, true);
    if (kind === 'long' || kind === 'double') {
        slots[at + 1] = bits.getInt32(4, true);
    }
}
