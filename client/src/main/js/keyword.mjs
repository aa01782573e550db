// Converts between words and the schema's type Keyword: up to 12 characters as one number in base 40.

export { keywordOf, wordOf } from './player.mjs';
