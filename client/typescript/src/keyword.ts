// A keyword is up to 12 characters as one number in base 40.

const CHARACTERS = '\0-.0123456789_abcdefghijklmnopqrstuvwxyz';
const BASE = BigInt(CHARACTERS.length);

/** Returns the number of a word; 0 for an empty one. Throws a RangeError for any other text. */
export function keywordOf(word: string): bigint {
    if (!/^[a-z0-9._-]{0,12}$/.test(word)) {
        throw new RangeError(`a name is 1 to 12 of a-z 0-9 - _ . and not '${word}'`);
    }
    return [...word].reduce((number, character) => number * BASE + BigInt(CHARACTERS.indexOf(character)), 0n);
}

export function wordOf(keyword: bigint): string {
    let word = '';
    for (let rest = BigInt.asUintN(64, keyword); rest > 0n; rest /= BASE) {
        word = CHARACTERS[Number(rest % BASE)] + word;
    }
    return word;
}
