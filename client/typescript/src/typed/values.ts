// Converts between the slots of a shape and plain values.

import { bytesOf, textOf } from '../codec.js';
import { Entities, lives } from './entities.js';
import { slotOf, type Shape } from './shape.js';
import { Slots } from './slots.js';

type Fields = Record<string, unknown>;

const bits = new DataView(new ArrayBuffer(8));

/**
 * An object whose slots have not changed is the same object again, so `===` tells what has changed.
 *
 * @param earlier the value that these slots had before the last delta, if it is known.
 */
export function read(shape: Shape, slots: Slots, at: number, earlier?: unknown): unknown {
    if (earlier !== undefined && !slots.isChanged(at, shape.slots)) {
        return earlier;
    }
    const element = shape.element as Shape;
    switch (shape.kind) {
        case 'list': return readList(shape, slots, at, earlier as unknown[] | undefined);
        case 'dict': return readDict(shape, slots, at, earlier as Map<unknown, unknown> | undefined);
        case 'map': return readMap(shape, slots, at, earlier as Map<number, unknown> | undefined);
        case 'entities': return readEntities(shape, slots, at, earlier as Entities<unknown> | undefined);
        case 'record': return readFields({}, shape, slots, at, earlier as Fields | undefined);
        case 'union': return readUnion(shape, slots, at, earlier as Fields | undefined);
        case 'blank': return zeroOf(element);
        case 'optional':
        case 'hidden':
            return slots.values[at] ? read(element, slots, at + 1, slots.isChanged(at) ? undefined : earlier) :
                shape.showsZero ? zeroOf(element) : shape.kind === 'optional' ? null : undefined;
        default: return readScalar(shape, slots.values, at);
    }
}

function zeroOf(shape: Shape): unknown {
    return read(shape, new Slots(new Int32Array(shape.slots)), 0);
}

function readFields(fields: Fields, shape: Shape, slots: Slots, at: number, earlier?: Fields): Fields {
    shape.members.forEach((member, name) => {
        const value = read(member.shape, slots, at + member.offset,
            earlier && Object.hasOwn(earlier, name) ? earlier[name] : undefined);
        if (name in fields) {
            // An assignment to `__proto__` sets the prototype, and a hidden `toString` must not read as the method.
            Object.defineProperty(
                fields, name, { value, enumerable: value !== undefined, writable: true, configurable: true });
        } else if (value !== undefined) {
            fields[name] = value;
        }
    });
    return fields;
}

/** Returns a property of an object or of its class, but none that every object has, such as `constructor`. */
export function fieldOf<T extends object, K extends keyof T>(fields: T, name: K): T[K] | undefined {
    return name in Object.prototype && !Object.hasOwn(fields, name) ? undefined : fields[name];
}

function readUnion(shape: Shape, slots: Slots, at: number, earlier?: Fields): Fields {
    const variants = [...shape.members];
    const [$type, { shape: { element }, offset }] =
        variants.find(([, it]) => slots.values[at + it.offset]) ?? variants[0];
    return readFields({ $type }, element as Shape, slots, at + offset + 1,
        earlier?.$type === $type ? earlier : undefined);
}

function readList(shape: Shape, slots: Slots, at: number, earlier: unknown[] = []): unknown[] {
    const list = earlier.slice(0, slots.values[at]);
    const readAt = (i: number): unknown => read(shape.element as Shape, slots, slotOf(shape, at, i), earlier[i]);
    slots.changedElements(at + 1, shape.stride, list.length).forEach(i => list[i] = readAt(i));
    while (list.length < slots.values[at]) {
        list.push(readAt(list.length));
    }
    return list;
}

function readDict(shape: Shape, slots: Slots, at: number, earlier?: Map<unknown, unknown>): Map<unknown, unknown> {
    const [key, value] = (shape.element as Shape).members.values();
    return new Map(Array.from({ length: slots.values[at] }, (_, i) => {
        const slot = slotOf(shape, at, i);
        const name = read(key.shape, slots, slot);
        const isSame = i < slots.earlierAt(at) && !slots.isChanged(slot, key.shape.slots) &&
            earlier?.size === slots.earlierAt(at);
        return [name, read(value.shape, slots, slot + value.offset, isSame ? earlier?.get(name) : undefined)];
    }));
}

/** The entities of format 1 are a plain map in the order of their places. */
function readMap(shape: Shape, slots: Slots, at: number, earlier?: Map<number, unknown>): Map<number, unknown> {
    const changed = slots.changedElements(at, shape.stride, shape.max);
    const isPatched = earlier && !changed.some(place => slots.isChanged(at + place * shape.stride));
    const map = new Map(isPatched ? earlier : []);
    for (const place of isPatched ? changed : Array(shape.max).keys()) {
        const slot = at + place * shape.stride;
        const id = slots.values[slot] - 1;
        if (id >= 0) {
            map.set(id,
                read(shape.element as Shape, slots, slot + 1, slots.isChanged(slot) ? undefined : earlier?.get(id)));
        }
    }
    return map;
}

function readEntities(shape: Shape, slots: Slots, at: number, earlier?: Entities<unknown>): Entities<unknown> {
    const changes = new Map<number, unknown>();
    for (const place of earlier ? slots.changedElements(at, shape.stride, shape.max) : Array(shape.max).keys()) {
        const [slot, lifeSlot] = [at + place * shape.stride, at + (place + 1) * shape.stride - 1];
        const [id, earlierId] = [slots.values[slot] - 1, earlier ? slots.earlierAt(slot) - 1 : -1];
        if (earlierId >= 0 && !changes.has(earlierId)) {
            changes.set(earlierId, undefined);
        }
        if (id >= 0) {
            const entity = read(shape.element as Shape, slots, slot + 1,
                id === earlierId && !slots.isChanged(lifeSlot) ? earlier?.get(id) : undefined);
            changes.set(id, entity);
            if (entity instanceof Object) {
                lives.set(entity, slots.values[lifeSlot]);
            }
        }
    }
    return (earlier ?? new Entities()).with(changes);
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

/**
 * Writes an argument into slots that are zero. One that is missing gets the valid value nearest to zero. Another type
 * is converted only if its meaning is certain: a number for a text, digits for a float or a long, 0 or 1 for a boolean.
 */
export function write(shape: Shape, value: unknown, slots: Int32Array, at: number, path: string): void {
    const { kind, element, min, max } = shape;
    const require = (isValid: boolean, expected: string): void => {
        if (!isValid) {
            throw new RangeError(`${path} must be ${expected}, not ${String(value)}`);
        }
    };
    if (kind === 'blank') {
        return;
    } else if (kind === 'record') {
        const fields = (value ?? {}) as Fields;
        require(typeof fields === 'object' && Object.keys(fields).every(name => shape.members.has(name)),
            `an object with ${[...shape.members.keys()].join(', ') || 'no fields'}`);
        shape.members.forEach((it, name) =>
            write(it.shape, fieldOf(fields, name), slots, at + it.offset, `${path}.${name}`));
    } else if (element) {
        const list = (value ?? []) as unknown[];
        require(Array.isArray(list) && list.length <= max, `an array of at most ${max}`);
        slots[at] = list.length;
        list.forEach((it, i) => write(element, it, slots, slotOf(shape, at, i), path));
    } else if (kind === 'text') {
        const bytes = bytesOf(String(value ?? ''));
        require((Number.isFinite(value) || /string|bigint/.test(typeof (value ?? ''))) && bytes.length <= max,
            `a string of at most ${max} bytes`);
        slots[at] = bytes.length;
        bytes.forEach((byte, i) => slots[at + 1 + (i >> 2)] |= byte << 8 * i);
    } else if (kind === 'enum' || kind === 'bool') {
        const choices: unknown[] = kind === 'bool' ? [false, true] : shape.names;
        slots[at] = kind === 'bool' && (!value || value === 1) ? Number(value === 1) :
            choices.indexOf(value === undefined ? choices[0] : value);
        require(slots[at] >= 0, choices.join(' or '));
    } else {
        const text = typeof value === 'string' ? value : '';
        const number = (kind === 'long' && /^-?\d+$/.test(text) ? BigInt(text) :
            kind === 'float' && /\d/.test(text) ? Number(text) : value ?? Math.max(min, Math.min(0, max))) as number;
        require(kind === 'long' ? isLong(number) : Number.isFinite(number) && (kind === 'double' ||
            number >= min && number <= max && (kind === 'float' || Number.isInteger(number))),
            kind === 'long' || kind === 'double' ? `a ${kind}` : `${kind} ${min} to ${max}`);
        writeNumber(kind, number, slots, at);
    }
}

function isLong(value: unknown): boolean {
    return typeof value === 'bigint' ? BigInt.asIntN(64, value) === value : Number.isSafeInteger(value);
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
