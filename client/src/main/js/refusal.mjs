/** The error with which the promises of a player are rejected. */
export class Refusal extends Error
{
    name = 'Refusal';

    /**
     * @param {string} code a RefusalCode of docs/reference/protocol.md, or REPLY_LOST. Codes never change their
     * meaning.
     * @param {string} [sentence] for people. It may be the text of a game or an operator.
     */
    constructor(code, sentence)
    {
        super(sentence || code);
        this.code = code;
    }
}
