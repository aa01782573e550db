// The declaration of a typed game. docs/typed-wire.md describes its text and its slots.

export interface Shape {
    kind: string;
    min: number;
    max: number;

    /** The constants of an enum. */
    names: string[];

    /** Of a list or a map. */
    element?: Shape;
    members: Map<string, { shape: Shape, offset: number }>;
    slots: number;
}

export interface GameShape {
    state: Shape;
    inputs: Shape;
    events: Shape;
}

export function parseGame(text: string): GameShape {
    const words = text.split(' ').reverse();
    const [state, inputs, events] = [...parse(() => words.pop() ?? '').members.values()].map(({ shape }) => shape);
    return { state, inputs, events };
}

function parse(next: () => string): Shape {
    const kind = next();
    const min = kind === 'int' || kind === 'float' ? Number(next()) : 0;
    const max = kind === 'bool' || kind === 'long' || kind === 'double' ? 1 : Number(next());
    const element = kind === 'list' || kind === 'map' ? parse(next) : undefined;
    const names = Array.from({ length: kind === 'enum' ? max : 0 }, next);
    const members: Shape['members'] = new Map();
    let slots = element ? kind === 'list' ? 1 + max * element.slots : max * (1 + element.slots) :
        kind === 'text' ? 1 + Math.ceil(max / 4) : kind === 'long' || kind === 'double' ? 2 : kind === 'record' ? 0 : 1;
    for (let i = 0; kind === 'record' && i < max; i++) {
        const [name] = [next(), next()]; // The role concerns only the game.
        const shape = parse(next);
        members.set(name, { shape, offset: slots });
        slots += shape.slots;
    }
    return { kind, min, max, names, element, members, slots };
}

/** Returns the first slot of an element. In a map, the slot before has its id plus one. */
export function slotOf({ kind, element }: Shape, at: number, index: number): number {
    return at + 1 + index * ((element?.slots ?? 0) + (kind === 'map' ? 1 : 0));
}

/** Describes the first thing that a client expects and the game lacks; undefined if the game has only added some. */
export function mismatch(expected: Shape, actual: Shape | undefined, path: string): string | undefined {
    if (!actual || actual.kind !== expected.kind) {
        return `${path} is ${actual?.kind ?? 'missing'} in the game, but ${expected.kind} in this client`;
    }
    const lacking = expected.names.find(name => !actual.names.includes(name));
    return lacking ? `${path} has no constant ${lacking} in the game` :
        expected.element ? mismatch(expected.element, actual.element, path) :
        [...expected.members].map(([name, { shape }]) =>
            mismatch(shape, actual.members.get(name)?.shape, `${path}.${name}`)).find(Boolean);
}
