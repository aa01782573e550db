// The error with which the promises of a player are rejected. Its `code` never changes its meaning.

export { Refusal } from './player.mjs';
