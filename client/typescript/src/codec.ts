// Encodes and decodes the messages of players, by their generated layouts.

import { LAYOUTS, SCHEMA_ID, SCHEMA_VERSION, type Messages, type Replies } from './generated/protocol.js';
import { keywordOf, wordOf } from './keyword.js';
import type { Kind, Layout } from './layout.js';

export type Name = keyof Messages;
export type Message<N extends Name = Name> = { [K in N]: { message: K } & Messages[K] }[N];

export type Reply<N extends keyof Replies> = Message<Replies[N]>;

/** The names of the requests that have the reply R. */
export type RequestFor<R extends Name> = { [N in keyof Replies]: Replies[N] extends R ? N : never }[keyof Replies];

/** The values of a message to send. What is left out is zero or empty. */
export type Values<N extends Name> = { [K in keyof Messages[N]]?: Loose<Messages[N][K]> };
type Loose<T> = T extends Uint8Array ? Bytes : T extends (infer E)[] ? { [K in keyof E]?: Loose<E[K]> }[] : T;

/** Bytes, or a text that is sent as UTF-8. */
export type Bytes = Uint8Array | string;

type Fields = Record<string, unknown>;

const HEADER_BYTES = 8;
const NAMES = new Map(Object.entries(LAYOUTS).map(([name, [templateId]]) => [templateId, name as Name]));
const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });

export function bytesOf(value: Bytes): Uint8Array {
    return typeof value === 'string' ? ENCODER.encode(value) : value;
}

export function textOf(bytes: Uint8Array): string {
    return DECODER.decode(bytes);
}

export function concat(parts: Uint8Array[]): Uint8Array {
    const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
    parts.reduce((at, part) => (whole.set(part, at), at + part.length), 0);
    return whole;
}

/** Throws a RangeError that names a value beyond its limit. */
export function encode<N extends Name>(name: N, values: Values<N>): Uint8Array {
    const [templateId, layout] = LAYOUTS[name];
    const parts = [shorts(lengthOf(layout), templateId, SCHEMA_ID, SCHEMA_VERSION)];
    write(layout, values, parts);
    return concat(parts);
}

/** Copies values with their lists and bytes, which the application may change while a message waits. */
export function copyOf([, groups = [], data = []]: Layout, values: Fields): Fields {
    const copy = { ...values };
    groups.forEach(([name, , entry]) => copy[name] = ((values[name] ?? []) as Fields[]).map(it => copyOf(entry, it)));
    data.forEach(([name]) => copy[name] = new Uint8Array(bytesOf((values[name] ?? '') as Bytes)));
    return copy;
}

function shorts(...values: number[]): Uint8Array {
    return Uint8Array.from(values.flatMap(value => [value & 0xFF, value >> 8]));
}

function lengthOf([fields]: Layout): number {
    return fields.reduce((length, [, bytes]) => length + bytes, 0);
}

function write([fields, groups = [], data = []]: Layout, values: Fields, parts: Uint8Array[]): void {
    const block = new Uint8Array(lengthOf([fields]));
    let offset = 0;
    for (const [name, bytes, kind] of fields) {
        if (values[name] !== undefined) {
            put(block.subarray(offset, offset + bytes), kind, values[name], name);
        }
        offset += bytes;
    }
    parts.push(block);
    for (const [name, entriesMax, entry] of groups) {
        const entries = (values[name] ?? []) as Fields[];
        parts.push(shorts(lengthOf(entry), within(entries.length, entriesMax, name)));
        entries.forEach(it => write(entry, it, parts));
    }
    for (const [name, bytesMax] of data) {
        const bytes = bytesOf((values[name] ?? '') as Bytes);
        parts.push(shorts(within(bytes.length, bytesMax, name)), bytes);
    }
}

function within(size: number, max: number, name: string): number {
    if (!(size >= 0 && size <= max)) {
        throw new RangeError(`${name} is limited to ${max}, not ${size}`);
    }
    return size;
}

function put(field: Uint8Array, kind: Kind, value: unknown, name: string): void {
    if (kind === 'chars') {
        within(bytesOf(value as string).length, field.length, name);
        field.set(bytesOf(value as string));
    } else if (kind === 'double') {
        new DataView(field.buffer, field.byteOffset).setFloat64(0, value as number, true);
    } else {
        const number = kind === 'word' ? keywordOf(value as string) :
            typeof kind === 'object' ? BigInt(constantOf(kind, value, name)) :
            BigInt(kind === 'uint' ? within(value as number, 256 ** field.length - 1, name) : value as string);
        field.forEach((_, i) => field[i] = Number(BigInt.asUintN(8, number >> BigInt(8 * i))));
    }
}

function constantOf(names: Readonly<Record<number, string>>, value: unknown, name: string): string {
    const constant = Object.entries(names).find(([, it]) => it === value);
    if (!constant) {
        throw new RangeError(`${name} is one of ${Object.values(names).join(', ')}, not ${String(value)}`);
    }
    return constant[0];
}

/** Returns undefined for a message of a later version. Fields that an earlier version lacks are zero or empty. */
export function decode(frame: Uint8Array): Message | undefined {
    let at = 0;
    const take = (length: number): Uint8Array => frame.subarray(at, at += length);
    const short = (): number => unsigned(take(2));
    const read = ([fields, groups = [], data = []]: Layout, length: number): Fields => {
        const block = take(length);
        const values: Fields = {};
        let offset = 0;
        for (const [name, bytes, kind] of fields) {
            values[name] = get(block, offset, bytes, kind);
            offset += bytes;
        }
        for (const [name, , entry] of groups) {
            const entryLength = short();
            values[name] = Array.from({ length: short() }, () => read(entry, entryLength));
        }
        data.forEach(([name, , isText]) => values[name] = isText ? textOf(take(short())) : take(short()));
        return values;
    };
    const length = short();
    const message = NAMES.get(short());
    at = HEADER_BYTES - 2;
    const schemaVersion = short();
    const decoded = message && { message, ...read(LAYOUTS[message][1], length) } as Message;
    // The version is for the session, and no field that a copy of the message should have.
    return message === 'Welcome' ? Object.defineProperty(decoded, 'schemaVersion', { value: schemaVersion }) : decoded;
}

function unsigned(bytes: Uint8Array): number {
    return bytes.reduceRight((number, byte) => number * 256 + byte, 0);
}

function get(block: Uint8Array, offset: number, bytes: number, kind: Kind): unknown {
    const field = offset + bytes <= block.length ? block.subarray(offset, offset + bytes) : new Uint8Array(bytes);
    const view = new DataView(field.buffer, field.byteOffset);
    switch (kind) {
        case 'bool': return field[0] === 1;
        case 'chars': return textOf(field).replace(/\0+$/, '');
        case 'double': return view.getFloat64(0, true);
        case 'id': return String(view.getBigInt64(0, true));
        case 'int': return bytes === 4 ? view.getInt32(0, true) : Number(view.getBigInt64(0, true));
        case 'uint': return unsigned(field);
        case 'word': return wordOf(view.getBigUint64(0, true));
        default: return kind[unsigned(field)] ?? 'UNKNOWN';
    }
}
