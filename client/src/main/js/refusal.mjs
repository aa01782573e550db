/** The error with which the promises of a player are rejected. */
export class Refusal extends Error
{
    name = 'Refusal';

    /**
     * @param {string} code a RefusalCode of docs/protocol.md, or REPLY_LOST. Codes never change their meaning.
     * @param {string} [sentence] for people. It may be the text of a game or an operator.
     * @param {number} [untilMs] the epoch time at which the ban of a refused login ends; 0 if there is no end.
     */
    constructor(code, sentence, untilMs = 0)
    {
        super(sentence || code);
        this.code = code;
        this.untilMs = untilMs;
    }
}
