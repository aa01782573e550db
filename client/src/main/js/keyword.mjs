// Converts between words and the schema's type Keyword: up to 12 characters as one number in base 40.

const CHARACTERS = '\0-.0123456789_abcdefghijklmnopqrstuvwxyz';
const BASE = BigInt(CHARACTERS.length);

/**
 * Returns the number of a word.
 *
 * @param {string} word
 * @returns {bigint}
 * @throws {RangeError} if the word is empty, too long, or has other characters.
 */
export function keywordOf(word)
{
    if (typeof word !== 'string' || !/^[a-z0-9._-]{1,12}$/.test(word))
    {
        throw new RangeError(`a keyword is 1 to 12 of a-z 0-9 - _ . and not '${word}'`);
    }
    return [...word].reduce((number, character) => number * BASE + BigInt(CHARACTERS.indexOf(character)), 0n);
}

/**
 * Returns the word of a number, or an empty text for 0. A word in a signed field may be negative.
 *
 * @param {bigint} [keyword]
 * @returns {string}
 */
export function wordOf(keyword = 0n)
{
    let word = '';
    for (let rest = BigInt.asUintN(64, keyword); rest > 0n; rest /= BASE)
    {
        word = CHARACTERS[Number(rest % BASE)] + word;
    }
    return word;
}
