import type { Bytes, Values } from '../src/codec.js';
import { codeOf, retrying, type CreateOptions } from '../src/entries.js';
import { conditionsOf, roomOf, RoomWatch, type ListedRoom, type ListOptions } from '../src/room-lists.js';
import { keywordOf, withoutTimeout, wordOf } from './messages.js';
import type { Channel } from './player.js';
import type { PlainSeat } from './seat.js';

type Seated = Promise<PlainSeat | null>;

/** Each promise is rejected with a Refusal, or with a RangeError if an argument is above its limit. */
export class Rooms {
    readonly #channel: Channel;

    constructor(channel: Channel) {
        this.#channel = channel;
    }

    /** Joins an open room that was created with the same game, seats, attributes and parameters, or creates one. */
    joinOrCreate(gameType: string, options: CreateOptions = {}): Seated {
        return retrying(() => this.#channel.ask('CreateRoom', valuesOf(gameType, options, true)));
    }

    async create(gameType: string, options: CreateOptions = {}): Seated {
        return this.#channel.ask('CreateRoom', valuesOf(gameType, options, false));
    }

    join(instanceId: bigint, joinData?: Bytes): Seated {
        return this.#channel.ask('Join', { instanceId, joinData });
    }

    async joinByCode(code: string, joinData?: Bytes): Seated {
        return this.#channel.ask('JoinRoom', { code: keywordOf(codeOf(code)), joinData });
    }

    /** @param room the id of the instance, or the code of the room. */
    async spectate(room: bigint | string, joinData?: Bytes): Seated {
        const target = typeof room === 'string' ? { code: keywordOf(codeOf(room)) } : { instanceId: room };
        return this.#channel.ask('JoinRoom', { ...target, isSpectator: 'TRUE', joinData });
    }

    /** Reads one page of the listed rooms. `afterInstanceId` is the last room of the page before. */
    async find(gameType: string, filter: ListOptions & { afterInstanceId?: bigint } = {}):
        Promise<{ rooms: object[], hasMore: boolean }> {
        const values = { ...this.#queryOf(gameType, filter), afterInstanceId: String(filter.afterInstanceId ?? 0) };
        const page = await withoutTimeout(() => this.#channel.session.request('FindRooms', values));
        return { rooms: page.rooms.map(({ room }) => this.#listed(room)), hasMore: page.hasMore };
    }

    /**
     * Passes the whole list of rooms to a function, at first and after each change. `ended` resolves after `stop` or
     * the end of the player, and rejects if the watch is refused.
     */
    watch(gameType: string, filter: ListOptions, onChange: (rooms: object[]) => void):
        { stop(): void, ended: Promise<void> } {
        const { session, versions, callbacks } = this.#channel;
        const watch = new RoomWatch(session, versions, gameType, this.#queryOf(gameType, filter),
            entry => ({ ...roomOf(entry), plain: this.#listed(entry.room) }));
        let stop!: () => void;
        const ended = new Promise<void>((resolve, reject) => {
            const stops = [
                watch.on('change', rooms => callbacks.add(() => stops.length > 0 &&
                    onChange((rooms as (ListedRoom & { plain: object })[]).map(({ plain }) => plain)))),
                watch.on('error', refusal => {
                    reject(refusal);
                    stop();
                }),
                session.on('connection', state => state === 'closed' && stop()),
                () => resolve(watch.close())];
            stop = () => stops.splice(0).forEach(it => it());
        });
        return { stop, ended };
    }

    #queryOf(gameType: string, filter: ListOptions): Values<'WatchRooms'> {
        const { includesFull, region = '', roomsMax = 100 } = filter;
        if (!(roomsMax >= 1 && roomsMax <= 100)) {
            throw new RangeError(`roomsMax is 1 to 100, not ${roomsMax}`);
        }
        const conditions = conditionsOf(filter)?.map(it => ({ ...it, field: keywordOf(it.field ?? '') }));
        return this.#channel.check(
            'WatchRooms', { gameType, roomsMax, includesFull: flag(includesFull), conditions, region });
    }

    /** The attributes come from the schema, because the SDK rounds integers above 2^53. */
    #listed(room: Uint8Array): object {
        const { id, labelBytes, ...listed } = roomOf({ room });
        const exact = this.#channel.schema.decode(room).attributes as { name: bigint, value: bigint, kind: string }[];
        const attributes = Object.fromEntries(
            exact.map(({ name, value, kind }) => [wordOf(name), kind === 'KEYWORD' ? wordOf(value) : value]));
        return { instanceId: BigInt(id), ...listed, attributes, label: labelBytes.slice() };
    }
}

function flag(isSet: unknown): string {
    return isSet ? 'TRUE' : 'FALSE';
}

function valuesOf(gameType: string, options: CreateOptions, joinsExisting: boolean): object {
    const { seatsMax = 0, attributes = {}, parameters, joinData, isUnlisted, hasCode } = options;
    if (!(seatsMax >= 0 && seatsMax <= 255)) {
        throw new RangeError(`seatsMax is 0 to 255, not ${seatsMax}`);
    }
    const typed = (value: string | number): object => typeof value === 'string' ?
        { kind: 'KEYWORD', value: keywordOf(value) } : { kind: 'INTEGER', value: BigInt(value) };
    return {
        gameType, seatsMax, parameters, joinData,
        joinsExisting: flag(joinsExisting), isUnlisted: flag(isUnlisted), hasCode: flag(hasCode),
        attributes: Object.keys(attributes).sort().map(name => ({ name: keywordOf(name), ...typed(attributes[name]) }))
    };
}
