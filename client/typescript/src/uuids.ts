// The short form of the UUIDs in a list of a ticket: a first byte for the spelling, and then 16 bytes for each.

import type { Bytes } from './codec.js';

const MARK = 0xF8;
const UPPER_CASE = 1;
const WITHOUT_DASHES = 2;
const UUID = /^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})$/i;

/** UUIDs that follow each other in one spelling share a value. Any other text stays as it is. */
export function packUuids(texts: string[]): Bytes[] {
    const values: (string | number[])[] = [];
    for (const text of texts) {
        const [mark, last] = [markOf(text), values.at(-1)];
        const bytes = (text.match(/\w\w/g) ?? []).map(pair => parseInt(pair, 16));
        if (Array.isArray(last) && last[0] === mark) {
            last.push(...bytes);
        } else {
            values.push(mark ? [mark, ...bytes] : text);
        }
    }
    return values.map(value => typeof value === 'string' ? value : Uint8Array.from(value));
}

/** Returns 0 for a text that would not be restored exactly. */
function markOf(text: string): number {
    const isLower = text === text.toLowerCase();
    return !UUID.test(text) || !isLower && text !== text.toUpperCase() ? 0 :
        MARK | (isLower ? 0 : UPPER_CASE) | (text.includes('-') ? 0 : WITHOUT_DASHES);
}
