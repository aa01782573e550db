// Lists of rooms: pages that a replica reads once, and watches whose changes the session node pushes.

import { keywordOf, wordOf } from './keyword.mjs';
import { Refusal } from './refusal.mjs';

const ROOMS_MAX = 100;
/** Ticks after which a query without a result is sent again. */
const REPEAT_TICKS = 3;
const TEMPORARY_CODES = ['RATE_LIMITED', 'MASTER_UNAVAILABLE', 'QUERIES_FULL', 'POSITION_NOT_REACHED'];

/**
 * @typedef {import('./connection.mjs').Message} Message
 *
 * @typedef {object} RoomFilter all conditions must hold; there may be 6.
 * @property {Record<string, string | number | bigint | [number | bigint, number | bigint]>} [attributes] a word, a
 *     number, or an inclusive range of numbers.
 * @property {string[]} [tags]
 * @property {boolean} [includesFull] true to include rooms that are full, locked or matched.
 * @property {number} [roomsMax] 1 to 100, oldest rooms first; 100 by default.
 *
 * @typedef {object} ListedRoom
 * @property {bigint} instanceId
 * @property {number} seatsTaken
 * @property {number} seatsMax
 * @property {number} spectators
 * @property {number} spectatorsMax
 * @property {boolean} isLocked
 * @property {boolean} isMatched true if only matchmaking fills the seats.
 * @property {Record<string, string | bigint>} attributes
 * @property {string[]} tags
 * @property {Uint8Array} label the game's own bytes, such as a title.
 *
 * @typedef {{rooms: ListedRoom[], hasMore: boolean}} RoomPage
 *
 * @typedef {object} RoomWatch
 * @property {() => void} stop
 * @property {Promise<void>} ended resolves after `stop` or the end of the player; rejects if the watch is refused.
 */

export class RoomLists
{
    #channel;
    /** Queries without a result, and watches, by queryId. */
    #open = new Map();
    #lastId = 0n;

    /** @param {import('./player.mjs').Channel} channel */
    constructor(channel)
    {
        this.#channel = channel;
    }

    /**
     * @param {string} gameType
     * @param {RoomFilter & {afterInstanceId?: bigint}} filter
     * @returns {Promise<RoomPage>}
     */
    async find(gameType, filter)
    {
        const values = { ...valuesOf(gameType, filter), afterInstanceId: filter.afterInstanceId };
        return this.#start('FindRooms', values).result;
    }

    /**
     * @param {string} gameType
     * @param {RoomFilter} filter
     * @param {(rooms: ListedRoom[]) => void} onChange
     * @returns {RoomWatch}
     */
    watch(gameType, filter, onChange)
    {
        const watch = Object.assign(this.#start('WatchRooms', valuesOf(gameType, filter)),
            { onChange, rooms: new Map() });
        const stop = () =>
        {
            if (this.#open.delete(watch.values.queryId))
            {
                this.#channel.send('UnwatchRooms', watch.values);
                watch.resolve();
            }
        };
        return { stop, ended: watch.result };
    }

    /** @param {Message} page */
    onFound({ queryId, rooms, hasMore })
    {
        this.#remove(queryId)?.resolve({ rooms: rooms.map(entry => this.#roomOf(entry)), hasMore: hasMore === 'TRUE' });
    }

    /** @param {Message} change */
    onChanged({ queryId, isReset, hasMore, removed, rooms })
    {
        const watch = this.#open.get(queryId);
        if (!watch)
        {
            this.#channel.send('UnwatchRooms', { queryId }); // The rate limit may have dropped the first one.
            return;
        }
        watch.dueTicks = Infinity;
        if (isReset === 'TRUE')
        {
            watch.rooms.clear();
        }
        removed.forEach(({ instanceId }) => watch.rooms.delete(instanceId));
        rooms.map(entry => this.#roomOf(entry)).forEach(room => watch.rooms.set(room.instanceId, room));
        if (hasMore !== 'TRUE')
        {
            const list = [...watch.rooms.values()].sort((a, b) => Number(a.instanceId - b.instanceId));
            this.#channel.callbacks.add(() => this.#open.has(queryId) && watch.onChange(list));
        }
    }

    /** @param {Message} refusal */
    onRefused({ queryId, code, sentence })
    {
        if (!TEMPORARY_CODES.includes(code))
        {
            this.#remove(queryId)?.reject(new Refusal(code, sentence));
        }
    }

    onWelcome()
    {
        this.#open.forEach(query => this.#send(query));
    }

    onTick()
    {
        this.#open.forEach(query => --query.dueTicks <= 0 && this.#send(query));
    }

    /** @param {Refusal} refusal */
    onClosed(refusal)
    {
        this.#open.forEach(query => query.onChange ? query.resolve() : query.reject(refusal));
        this.#open.clear();
    }

    #start(name, values)
    {
        this.#channel.requireOpen();
        this.#channel.schema.checkLimits(name, values);
        const query = { name, values: { ...values, queryId: ++this.#lastId } };
        query.result = new Promise((resolve, reject) => Object.assign(query, { resolve, reject }));
        this.#send(query);
        this.#open.set(query.values.queryId, query);
        return query;
    }

    #send(query)
    {
        query.dueTicks = REPEAT_TICKS;
        this.#channel.send(query.name, query.values);
    }

    #remove(queryId)
    {
        const query = this.#open.get(queryId);
        this.#open.delete(queryId);
        return query;
    }

    #roomOf(entry)
    {
        const { message, isLocked, isMatched, attributes, tags, ...room } = this.#channel.schema.decode(entry.room);
        return {
            ...room,
            isLocked: isLocked === 'TRUE',
            isMatched: isMatched === 'TRUE',
            attributes: Object.fromEntries(
                attributes.map(({ name, value, kind }) => [wordOf(name), kind === 'KEYWORD' ? wordOf(value) : value])),
            tags: tags.map(tag => wordOf(tag.name))
        };
    }
}

function valuesOf(gameType, { attributes = {}, tags = [], includesFull, roomsMax = ROOMS_MAX })
{
    if (!(roomsMax >= 1 && roomsMax <= ROOMS_MAX))
    {
        throw new RangeError(`roomsMax is 1 to ${ROOMS_MAX}, not ${roomsMax}`);
    }
    const conditions = [
        ...Object.entries(attributes).map(([name, value]) => ({ field: keywordOf(name), ...testOf(value) })),
        ...tags.map(tag => ({ field: keywordOf(tag), test: 'TAGGED' }))];
    return { gameType, roomsMax, includesFull: includesFull ? 'TRUE' : 'FALSE', conditions };
}

function testOf(value)
{
    if (typeof value === 'string')
    {
        return { test: 'EQUAL', low: keywordOf(value) };
    }
    const [low, high] = Array.isArray(value) ? value : [value, value];
    return { test: 'RANGE', low: BigInt(low), high: BigInt(high) };
}
