// Lists of rooms, which are read once or watched.

import { isTemporary } from './calls.js';
import { decode, textOf, type Message, type Values } from './codec.js';
import { Emitter } from './emitter.js';
import { keywordOf, wordOf } from './keyword.js';
import { Refusal } from './refusal.js';
import type { Session } from './session.js';
import { nameOf, type AnyGame, type Versions } from './versions.js';

const ROOMS_MAX = 100;

export interface RoomFilter {
    /** A word, an integer, or a range with both ends. */
    attributes?: Record<string, string | number | [number, number]>;
    tags?: string[];
}

export interface ListOptions extends RoomFilter {
    /** Also rooms that only spectators can enter. */
    includesFull?: boolean;

    /** 1 to 100. */
    roomsMax?: number;

    /** Only the rooms of this region, such as `client.region`. */
    region?: string;
}

export interface ListedRoom {
    id: string;
    seatsTaken: number;
    seatsMax: number;
    spectators: number;
    spectatorsMax: number;
    isLocked: boolean;
    isMatched: boolean;
    attributes: Record<string, string | number>;
    tags: string[];
    label: string;
    labelBytes: Uint8Array;

    /** Absent in a cluster without regions. */
    region?: string;
}

export function conditionsOf({ attributes = {}, tags = [] }: RoomFilter): Values<'FindRooms'>['conditions'] {
    return [...Object.entries(attributes).map(([field, value]) => {
        const [low, high] = Array.isArray(value) ? value.map(String) : [String(value), String(value)];
        return typeof value === 'string' ? { field, test: 'EQUAL' as const, low: String(keywordOf(value)) } :
            { field, test: 'RANGE' as const, low, high };
    }), ...tags.map(field => ({ field, test: 'TAGGED' as const }))];
}

export function roomOf({ room }: { room: Uint8Array }): ListedRoom {
    const listed = decode(room) as Message<'ListedRoom'>;
    const { seatsTaken, seatsMax, spectators, spectatorsMax, isLocked, isMatched } = listed;
    return {
        id: listed.instanceId, seatsTaken, seatsMax, spectators, spectatorsMax, isLocked, isMatched,
        attributes: Object.fromEntries(listed.attributes.map(({ name, value, kind }) =>
            [name, kind === 'KEYWORD' ? wordOf(BigInt(value)) : Number(value)])),
        tags: listed.tags.map(({ name }) => name),
        label: textOf(listed.label),
        labelBytes: listed.label,
        ...listed.region && { region: listed.region }
    };
}

/** A list that the session node keeps up to date. It outlives connections. */
export class RoomWatch extends Emitter<{ change: [rooms: ListedRoom[]], error: [refusal: Refusal] }> {
    /** Oldest first; empty before the first change. */
    rooms: ListedRoom[] = [];

    readonly #byId = new Map<string, ListedRoom>();
    readonly #stops: (() => void)[];
    #isSubscribed = false;

    /** True while the types are compared after a refusal. */
    #isPaused = false;
    #refusals = 0;

    /** @internal */
    constructor(session: Session, versions: Versions, game: AnyGame, values: Values<'WatchRooms'>, read = roomOf) {
        super();
        const queryId = session.nextId();
        const subscribe = (): void => {
            this.#isSubscribed = false;
            if (!this.#isPaused) {
                session.send('WatchRooms', { ...values, queryId, types: versions.announce(game) });
            }
        };
        const onRefused = (refused: Message<'Refused'>): void => {
            this.#isSubscribed = false;
            if (!isTemporary(refused) && !this.#isPaused) {
                this.#isPaused = true;
                versions.recover(game, new Refusal(refused.code, refused.sentence), ++this.#refusals).then(() => {
                    this.#isPaused = this.#stops.length === 0;
                    subscribe();
                }, (refusal: Refusal) => {
                    if (this.#stops.length > 0) {
                        this.close();
                        this.emit('error', refusal);
                    }
                });
            }
        };
        subscribe();
        session.watches.add(queryId);
        this.#stops = [
            session.on('Welcome', subscribe),
            session.on('second', () => this.#isSubscribed || subscribe()),
            session.on('RoomsChanged', change => change.queryId === queryId && this.#onChanged(change, read)),
            session.on('Refused', refused => refused.queryId === queryId && onRefused(refused)),
            () => session.watches.delete(queryId),
            () => session.send('UnwatchRooms', { queryId })];
    }

    close(): void {
        this.#stops.splice(0).forEach(stop => stop());
    }

    #onChanged({ isReset, hasMore, removed, rooms }: Message<'RoomsChanged'>, read: typeof roomOf): void {
        this.#isSubscribed = true;
        this.#refusals = 0;
        if (isReset) {
            this.#byId.clear();
        }
        removed.forEach(({ instanceId }) => this.#byId.delete(instanceId));
        rooms.map(read).forEach(room => this.#byId.set(room.id, room));
        if (!hasMore) {
            this.rooms = [...this.#byId.values()].sort((a, b) => Number(BigInt(a.id) - BigInt(b.id)));
            this.emit('change', this.rooms);
        }
    }
}

/** The rooms of one game. */
export class RoomList {
    /** @internal */
    constructor(
        private readonly session: Session, private readonly versions: Versions, private readonly game: AnyGame) {
        versions.announce(game);
    }

    /** Reads the list once, oldest first. */
    async find(options: ListOptions = {}): Promise<ListedRoom[]> {
        const values = this.#valuesOf(options);
        const rooms: ListedRoom[] = [];
        for (let hasMore = true; hasMore && rooms.length < values.roomsMax;) {
            const rest = { roomsMax: values.roomsMax - rooms.length, afterInstanceId: rooms.at(-1)?.id };
            const page = await this.versions.attempt(this.game,
                types => this.session.request('FindRooms', { ...values, ...rest, types }));
            rooms.push(...page.rooms.map(roomOf));
            hasMore = page.hasMore && page.rooms.length > 0;
        }
        return rooms;
    }

    watch(options: ListOptions = {}): RoomWatch {
        return new RoomWatch(this.session, this.versions, this.game, this.#valuesOf(options));
    }

    #valuesOf(options: ListOptions): Values<'WatchRooms'> & { roomsMax: number } {
        const { includesFull, region, roomsMax = ROOMS_MAX } = options;
        return { gameType: nameOf(this.game), includesFull, region, roomsMax, conditions: conditionsOf(options) };
    }
}
