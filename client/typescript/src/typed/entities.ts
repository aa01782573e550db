// The entities of a state of format 2.

import type { EntityListener } from '../room.js';

/** The bits of a life below its birth, which count the jumps. */
export const JUMP_BITS = 4;

/** Up to this size a copy is as cheap as a layer. */
const COPIED_MAX = 128;

/** The life of each entity that is an object. Another birth is another entity. */
export const lives = new WeakMap<object, number>();

/** The lives of the entities that `get` has returned during `traced`. */
let trace: number[] | undefined;
let versions = 0;

function isSameEntity(one: unknown, other: unknown): boolean {
    return (lives.get(one as object) ?? 0) >>> JUMP_BITS === (lives.get(other as object) ?? 0) >>> JUMP_BITS;
}

/** Returns the result of a function, and the lives of the entities that it has looked up. */
export function traced<T>(select: () => T): [T, number[]] {
    const seen = trace = [];
    try {
        return [select(), seen];
    } finally {
        trace = undefined;
    }
}

/** A large map is a layer of changes over an earlier map, so a new state costs about as much as its changes. */
export class Entities<T> extends Map<number, T> {
    readonly #version = ++versions;
    #earlierVersion = 0;
    #changedIds: number[] = [];

    /** With a base, the own entries are the layer, in which undefined stands for a removed entity. */
    #base?: Entities<T>;
    #size = 0;

    /** @param changes undefined removes an entity. */
    with(changes: Map<number, T | undefined>): Entities<T> {
        const next = new Entities<T>();
        next.#earlierVersion = this.#version;
        next.#changedIds = [...changes.keys()];
        const layerSize = changes.size + (this.#base ? super.size : 0);
        if (this.size <= COPIED_MAX || layerSize ** 2 > 2 * this.size * Math.max(1, changes.size)) {
            this.forEach((entity, id) => next.set(id, entity));
            changes.forEach((entity, id) => entity === undefined ? next.delete(id) : next.set(id, entity));
            return next;
        }
        next.#base = this.#base ?? this;
        next.#size = this.size;
        if (this.#base) {
            super.forEach((entity, id) => next.set(id, entity));
        }
        changes.forEach((entity, id) => {
            next.#size += Number(entity !== undefined) - Number(this.has(id));
            next.set(id, entity as T);
        });
        return next;
    }

    /** Returns the ids that may differ from an earlier map; undefined unless that map is the one before. */
    idsChangedSince(earlier: object): number[] | undefined {
        return #version in earlier && earlier.#version === this.#earlierVersion ? this.#changedIds : undefined;
    }

    override get size(): number {
        return this.#base ? this.#size : super.size;
    }

    override get(id: number): T | undefined {
        const entity = this.#find(id);
        trace?.push(lives.get(entity as object) ?? 0);
        return entity;
    }

    override has(id: number): boolean {
        return this.#find(id) !== undefined;
    }

    #find(id: number): T | undefined {
        return this.#base && !super.has(id) ? this.#base.#find(id) : super.get(id);
    }

    override forEach(visit: (entity: T, id: number, map: Map<number, T>) => void, self?: unknown): void {
        this.#base?.forEach((earlier, id) => {
            const entity = super.has(id) ? super.get(id) : earlier;
            if (entity !== undefined) {
                visit.call(self, entity, id, this);
            }
        });
        super.forEach((entity, id) => {
            if (entity !== undefined && !this.#base?.has(id)) {
                visit.call(self, entity, id, this);
            }
        });
    }

    override entries(): MapIterator<[number, T]> {
        return this.#base ? this.#list((entity, id) => [id, entity]) : super.entries();
    }

    override keys(): MapIterator<number> {
        return this.#base ? this.#list((_, id) => id) : super.keys();
    }

    override values(): MapIterator<T> {
        return this.#base ? this.#list(entity => entity) : super.values();
    }

    override [Symbol.iterator](): MapIterator<[number, T]> {
        return this.entries();
    }

    #list<E>(convert: (entity: T, id: number) => E): MapIterator<E> {
        const all: E[] = [];
        this.forEach((entity, id) => all.push(convert(entity, id)));
        return all.values();
    }
}

/** Reports the removed entities, and then the others that differ. Another entity with a known id is both. */
export function compare<T>(before: ReadonlyMap<number, T>, now: ReadonlyMap<number, T>, listener: EntityListener<T>):
    void {
    const changed = now === before ? [] : now instanceof Entities ? now.idsChangedSince(before) : undefined;
    const isKept = (id: number): boolean => before.has(id) && now.has(id) && isSameEntity(before.get(id), now.get(id));
    for (const id of changed ?? before.keys()) {
        if (before.has(id) && !isKept(id)) {
            listener.remove?.(before.get(id) as T, id);
        }
    }
    for (const id of changed ?? now.keys()) {
        const [earlier, entity] = [before.get(id) as T, now.get(id) as T];
        if (now.has(id) && !isKept(id)) {
            listener.add?.(entity, id);
        } else if (now.has(id) && entity !== earlier) {
            listener.change?.(entity, id, earlier);
        }
    }
}
