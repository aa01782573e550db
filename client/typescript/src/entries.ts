// The ways into a room, for one player or for a whole party.

import type { Bytes, RequestFor, Values } from './codec.js';
import { hasClass, LOST_RACE } from './generated/protocol.js';
import { keywordOf } from './keyword.js';
import { Refusal } from './refusal.js';
import type { Game, Room } from './room.js';
import { conditionsOf, type RoomFilter } from './room-lists.js';
import { nameOf } from './versions.js';

const ATTEMPTS_MAX = 4;

export interface JoinOptions {
    /** Up to 256 bytes about the player, for the game. */
    joinData?: Bytes;
}

export interface RoomOptions extends JoinOptions {
    /** By default the most that the game allows. */
    seatsMax?: number;

    /** Up to eight words or integers for the game. */
    attributes?: Record<string, string | number>;

    /** Up to 512 bytes for the game. */
    parameters?: Bytes;
}

export interface CreateOptions extends RoomOptions {
    isUnlisted?: boolean;
    hasCode?: boolean;
}

/** A room by its id or by its code. */
export type JoinTarget = ({ id: string } | { code: string }) & JoinOptions;

/** An area by its name, or a room by its id. */
export type TravelTarget = ({ area: string } | { id: string }) & JoinOptions;

/** Sends a request whose reply is a seat, and returns the room of that seat. */
export type AskForSeat = <N extends RequestFor<'SeatGranted'>, S, I, E>(
    game: Game<S, I, E>, name: N, values: Values<N>) => Promise<Room<S, I, E>>;

/** Returns a code as the master knows it. Case, blanks and hyphens do not matter. */
export function codeOf(typed: string): string {
    const code = typed.replace(/[\s-]/g, '').toLowerCase();
    if (!/^[a-z0-9]{6}$/.test(code)) {
        throw new Refusal('CODE_UNKNOWN', 'A code has six letters and digits');
    }
    return code;
}

export class Entries {
    /** @internal */
    constructor(protected readonly ask: AskForSeat, private readonly isForParty: boolean) {}

    /** Joins an open room that was created with the same options, or creates one. */
    joinOrCreate<S = undefined, I = object, E = object>(game: Game<S, I, E>, options: RoomOptions = {}):
        Promise<Room<S, I, E>> {
        return retrying(() => this.ask(game, 'CreateRoom', { ...this.#valuesOf(game, options), joinsExisting: true }));
    }

    async create<S = undefined, I = object, E = object>(game: Game<S, I, E>, options: CreateOptions = {}):
        Promise<Room<S, I, E>> {
        return this.ask(game, 'CreateRoom', this.#valuesOf(game, options));
    }

    async join<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: JoinTarget): Promise<Room<S, I, E>> {
        return this.ask(game, 'JoinRoom', { ...targetOf(target), isForParty: this.isForParty });
    }

    #valuesOf(game: Game<unknown, unknown, unknown>, options: CreateOptions): Values<'CreateRoom'> {
        const attributes = Object.entries(options.attributes ?? {}).map(([name, value]) => typeof value === 'string' ?
            { name, kind: 'KEYWORD' as const, value: String(keywordOf(value)) } :
            { name, kind: 'INTEGER' as const, value: String(value) });
        return { ...options, gameType: nameOf(game), attributes, isForParty: this.isForParty };
    }
}

/** The leader's requests for a whole party. All members get a seat, or none does; the others by the event `room`. */
export class PartyEntries extends Entries {
    /** Takes the party to an area, or to a room by its id. */
    enter<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: TravelTarget): Promise<Room<S, I, E>> {
        return this.ask(game, 'TravelWithParty', travelOf(target));
    }

    /** Joins the oldest open room that has seats for all, and meets a filter. */
    joinAny<S = undefined, I = object, E = object>(game: Game<S, I, E>, filter: RoomFilter & JoinOptions = {}):
        Promise<Room<S, I, E>> {
        return retrying(() => this.ask(game, 'JoinRoomByFilter',
            { gameType: nameOf(game), conditions: conditionsOf(filter), joinData: filter.joinData }));
    }
}

export function travelOf(target: TravelTarget): Values<'Travel'> {
    return { ...target, instanceId: 'id' in target ? target.id : undefined };
}

export function targetOf(target: JoinTarget): Values<'JoinRoom'> {
    return { ...'id' in target ? { instanceId: target.id } : { code: codeOf(target.code) }, joinData: target.joinData };
}

export /** Asks again if the master has chosen a room that has closed before its game could answer. */
async function retrying<T>(attempt: () => Promise<T>): Promise<T> {
    for (let left = ATTEMPTS_MAX - 1; ; left--) {
        try {
            return await attempt();
        } catch (error) {
            if (left === 0 || !hasClass((error as Refusal).code, LOST_RACE)) {
                throw error;
            }
        }
    }
}
