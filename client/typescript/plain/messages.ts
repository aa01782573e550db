// The forms that a page sees: 64-bit numbers and keywords are BigInt, and enums and booleans are their names.

import { decode, type Message, type Name, type Values } from '../src/codec.js';
import * as keywords from '../src/keyword.js';
import type { Refusal } from '../src/refusal.js';

/** The name of a message, and its fields. */
export type PlainMessage = { message: string } & Record<string, unknown>;

/** The class of sbe.mjs, which a page has created from muster.xml. */
export interface Schema {
    encode(name: string, values?: object): Uint8Array;
    decode(frame: Uint8Array): PlainMessage;
    checkLimits(name: string, values: object): void;
}

/** Converts the values of a page to those of the SDK. */
export function toSdk<N extends Name>(schema: Schema, name: N, values: object = {}): Message<N> & Values<N> {
    return decode(schema.encode(name, values)) as unknown as Message<N> & Values<N>;
}

/** Returns the id that a call or a query shares with its reply, or an empty text for other messages. */
export function idOf(message: Message): string {
    return 'callId' in message ? `call ${message.callId}` : 'queryId' in message ? `query ${message.queryId}` : '';
}

/** Returns the number of a word. Throws a RangeError if the word is empty, too long, or has other characters. */
export function keywordOf(word: string): bigint {
    if (typeof word !== 'string' || !word) {
        throw new RangeError(`a keyword is 1 to 12 of a-z 0-9 - _ . and not '${word}'`);
    }
    return keywords.keywordOf(word);
}

/** Returns the word of a number, or an empty text for 0. A word in a signed field may be negative. */
export function wordOf(keyword = 0n): string {
    return keywords.wordOf(keyword);
}

/** The reads of a page wait through an outage, while those of the SDK time out. */
export function withoutTimeout<T>(read: () => Promise<T>): Promise<T> {
    return read().catch((error: Refusal) =>
        error.code === 'CALL_TIMED_OUT' ? withoutTimeout(read) : Promise.reject(error));
}
