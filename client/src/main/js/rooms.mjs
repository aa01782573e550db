// The ways into a room.

import { keywordOf } from './keyword.mjs';
import { Refusal } from './refusal.mjs';

const JOIN_ATTEMPTS_MAX = 4;
/** The master has chosen a room just before its game locked or ended it. */
const RACE_CODES = ['INSTANCE_LOCKED', 'INSTANCE_ENDED'];

/**
 * @typedef {import('./seat.mjs').Seat} Seat
 * @typedef {import('./room-lists.mjs').RoomFilter} RoomFilter
 * @typedef {Uint8Array | string} Bytes a text is sent as UTF-8.
 *
 * @typedef {object} RoomOptions
 * @property {number} [seatsMax] the game's default if absent.
 * @property {Record<string, string | number | bigint>} [attributes] up to 8 words or whole numbers.
 * @property {Bytes} [parameters] up to 512 bytes for the game's init.
 * @property {Bytes} [joinData] up to 256 bytes for the game's joinAttempt.
 * @property {boolean} [isUnlisted]
 * @property {boolean} [hasCode] true if the new room gets a code, which is then `Seat.code`.
 */

/** Each promise is rejected with a Refusal, or with a RangeError if an argument is above its limit. */
export class Rooms
{
    #request;
    #lists;

    /**
     * @param {(name: string, values: object) => Promise<Seat>} request
     * @param {import('./room-lists.mjs').RoomLists} lists
     */
    constructor(request, lists)
    {
        this.#request = request;
        this.#lists = lists;
    }

    /**
     * Joins an open room that was created with the same game, seats, attributes and parameters, or creates one.
     *
     * @param {string} gameType
     * @param {RoomOptions} [options]
     * @returns {Promise<Seat>}
     */
    async joinOrCreate(gameType, options = {})
    {
        for (let attempt = 1;; attempt++)
        {
            try
            {
                return await this.#request('CreateRoom', valuesOf(gameType, options, true));
            }
            catch (error)
            {
                if (attempt === JOIN_ATTEMPTS_MAX || !RACE_CODES.includes(error.code))
                {
                    throw error;
                }
            }
        }
    }

    /**
     * Creates a room and takes a seat in it.
     *
     * @param {string} gameType
     * @param {RoomOptions} [options]
     * @returns {Promise<Seat>}
     */
    async create(gameType, options = {})
    {
        const name = options.isUnlisted || options.hasCode ? 'CreateRoom' : 'Create'; // Earlier clusters know Create.
        return this.#request(name, valuesOf(gameType, options, false));
    }

    /**
     * @param {bigint} instanceId
     * @param {Bytes} [joinData]
     * @returns {Promise<Seat>}
     */
    async join(instanceId, joinData)
    {
        return this.#request('Join', { instanceId, joinData });
    }

    /**
     * @param {string} code as a person has typed it: case and blanks do not matter.
     * @param {Bytes} [joinData]
     * @returns {Promise<Seat>}
     */
    async joinByCode(code, joinData)
    {
        return this.#request('JoinRoom', { code: codeOf(code), isSpectator: 'FALSE', joinData });
    }

    /**
     * Receives the broadcasts of a game without taking one of its seats.
     *
     * @param {bigint | string} room the id of the instance, or the code of the room.
     * @param {Bytes} [joinData]
     * @returns {Promise<Seat>}
     */
    async spectate(room, joinData)
    {
        const target = typeof room === 'string' ? { code: codeOf(room) } : { instanceId: room };
        return this.#request('JoinRoom', { ...target, isSpectator: 'TRUE', joinData });
    }

    /**
     * Reads one page of the listed rooms of a game.
     *
     * @param {string} gameType
     * @param {RoomFilter & {afterInstanceId?: bigint}} [filter] `afterInstanceId` is the last room of the page before.
     * @returns {Promise<import('./room-lists.mjs').RoomPage>}
     */
    find(gameType, filter = {})
    {
        return this.#lists.find(gameType, filter);
    }

    /**
     * Passes the whole list of rooms to a function, at first and after each change. The watch outlives connections.
     *
     * @param {string} gameType
     * @param {RoomFilter} filter
     * @param {(rooms: import('./room-lists.mjs').ListedRoom[]) => void} onChange
     * @returns {import('./room-lists.mjs').RoomWatch}
     */
    watch(gameType, filter, onChange)
    {
        return this.#lists.watch(gameType, filter, onChange);
    }
}

function valuesOf(gameType, { seatsMax = 0, attributes = {}, parameters, joinData, isUnlisted, hasCode }, joinsExisting)
{
    if (!(seatsMax >= 0 && seatsMax <= 255))
    {
        throw new RangeError(`seatsMax is 0 to 255, not ${seatsMax}`);
    }
    const flag = isSet => isSet ? 'TRUE' : 'FALSE';
    return {
        gameType, seatsMax, parameters, joinData,
        joinsExisting: flag(joinsExisting), isUnlisted: flag(isUnlisted), hasCode: flag(hasCode),
        attributes: Object.keys(attributes).sort().map(name => attributeOf(name, attributes[name]))
    };
}

function attributeOf(name, value)
{
    return typeof value === 'string' ? { name: keywordOf(name), kind: 'KEYWORD', value: keywordOf(value) } :
        { name: keywordOf(name), kind: 'INTEGER', value: BigInt(value) };
}

/** A text that cannot be a code is refused here, and does not count as a guess. */
function codeOf(typed)
{
    const code = typed.replace(/\s/g, '').toLowerCase();
    if (!/^[a-z0-9]{6}$/.test(code))
    {
        throw new Refusal('CODE_UNKNOWN', 'The code of a room has six letters and digits');
    }
    return keywordOf(code);
}
