// The declaration of a typed game. docs/reference/typed-wire.md describes its text and its slots.

import { bytesOf } from '../codec.js';

export interface Shape {
    kind: string;
    min: number;
    max: number;

    /** The constants of an enum. */
    names: string[];

    /** Of a list, a map, or a value that may be absent. */
    element?: Shape;
    members: Map<string, { shape: Shape, offset: number, isSecret?: boolean }>;
    slots: number;

    /** The number of slots from one element to the next. */
    stride: number;

    /** True for a hidden field that the types of this client declare as a plain field. It then reads as zero. */
    showsZero?: boolean;
}

export interface GameShape {
    state: Shape;
    inputs: Shape;
    events: Shape;
}

export function parseGame(text: string): GameShape {
    const words = text.split(' ').reverse();
    const next = (): string => words.pop() ?? '';
    const types = new Map<string, Shape>();
    while (words.at(-1) === 'type') {
        next();
        types.set(next(), parse(next, types));
    }
    const [state, inputs, events] = [...parse(next, types).members.values()].map(({ shape }) => shape);
    return { state, inputs, events };
}

function parse(next: () => string, types: Map<string, Shape>): Shape {
    const kind = next();
    if (kind === 'use') {
        return types.get(next()) as Shape;
    }
    const is = (kinds: string): boolean => kinds.split(' ').includes(kind);
    const min = is('int float') ? Number(next()) : 0;
    const max = is('bool long double optional hidden') ? 1 : Number(next());
    const element = is('list dict optional hidden map entities') ? parse(next, types) : undefined;
    const names = Array.from({ length: kind === 'enum' ? max : 0 }, next);
    const members: Shape['members'] = new Map();
    const stride = (element?.slots ?? 0) + (kind === 'map' ? 1 : kind === 'entities' ? 2 : 0);
    let slots = element ? max * stride + (is('map entities') ? 0 : 1) :
        kind === 'text' ? 1 + Math.ceil(max / 4) : is('long double') ? 2 : is('record union') ? 0 : 1;
    for (let i = 0; is('record union') && i < max; i++) {
        const [name, role] = [next(), next()];
        const shape = parse(next, types);
        members.set(name, { shape, offset: slots, isSecret: role === 'nobody' });
        slots += shape.slots;
    }
    return { kind, min, max, names, element, members, slots, stride };
}

/** Returns the first slot of an element. In a map, the slot before has its id plus one. */
export function slotOf({ stride }: Shape, at: number, index: number): number {
    return at + 1 + index * stride;
}

/**
 * Describes the first thing that a client expects and the game lacks; undefined if the game has only added some. Types
 * of format 1 also fit a game that has changed to format 2.
 */
export function mismatch(expected: Shape, actual: Shape | undefined, path: string): string | undefined {
    if (actual?.kind === 'hidden' && expected.kind !== 'hidden') {
        actual.showsZero = true;
        return mismatch(expected, actual.element, path);
    }
    if (expected.element && expected.kind === 'hidden' && actual?.kind !== 'hidden') {
        return mismatch(expected.element, actual, path);
    }
    if (!actual || actual.kind.replace('entities', 'map') !== expected.kind.replace('entities', 'map')) {
        return `${path} is ${actual?.kind ?? 'missing'} in the game, but ${expected.kind} in this client`;
    }
    const lacking = expected.names.find(name => !actual.names.includes(name));
    return lacking ? `${path} has no constant ${lacking} in the game` :
        expected.element ? mismatch(expected.element, actual.element, path) :
        [...expected.members].map(([name, { shape, isSecret }]) => {
            const difference = mismatch(shape, actual.members.get(name)?.shape, `${path}.${name}`);
            // Types of format 1 declare a field that no client sees. If the game lacks it, it reads as zero.
            if (difference && isSecret && shape.kind !== 'hidden') {
                actual.members.set(name, { shape: { ...shape, kind: 'blank', element: shape, slots: 0 }, offset: 0 });
            }
            return isSecret ? undefined : difference;
        }).find(Boolean);
}

export function gameMismatch(expected: GameShape, actual: GameShape): string | undefined {
    return (['state', 'inputs', 'events'] as const)
        .map(part => mismatch(expected[part], actual[part], part)).find(Boolean);
}

/** Returns the number by which a client announces a shape: the low 40 bits of its FNV-1a. */
export function hashOf(text: string): string {
    return String(bytesOf(text).reduce(
        (hash, byte) => BigInt.asUintN(40, (hash ^ BigInt(byte)) * 0x100_0000_01B3n), 0xE4_8422_2325n));
}
