// A player of the client for browsers whose messages a test can await.

import { inspect } from 'node:util';
import { Player } from '../../../../client/src/main/js/player.mjs';

const HANG_MS = Number(process.env.HANG_MS ?? 60_000);

/** @typedef {{message: string} & Record<string, any>} Message */

export class ObservedPlayer
{
    /** @type {Message[]} all that the listener has received. A payload is also there as `text`. */
    messages = [];
    /** @type {(message: Message) => void} called by the listener, for a test that must act or throw in it. */
    onMessage = () => undefined;

    #taken = new Set();
    #wake = () => undefined;

    /**
     * @param {import('../../../../client/src/main/js/sbe.mjs').Schema} schema
     * @param {string} url
     * @param {string | object} who
     * @param {Uint8Array} [deviceSecret]
     */
    constructor(schema, url, who, deviceSecret)
    {
        this.player = new Player(schema, url, who, message =>
        {
            this.messages.push(message.payload ? { ...message, text: new TextDecoder().decode(message.payload) } :
                message);
            this.#wake();
            this.onMessage(message);
        }, deviceSecret);
    }

    /**
     * Waits for a message with some values that no earlier call has returned.
     *
     * @param {string} name
     * @param {object} [values]
     * @returns {Promise<Message>}
     */
    async next(name, values = {})
    {
        for (;;)
        {
            const found = this.all(name).find(message => !this.#taken.has(message) &&
                Object.entries(values).every(([field, value]) => message[field] === value));
            if (found)
            {
                this.#taken.add(found);
                return found;
            }
            await new Promise((resolve, reject) =>
            {
                const timer = setTimeout(() => reject(new Error(
                    `no ${name} ${inspect(values)} in ${inspect(this.messages, { breakLength: Infinity })}`)), HANG_MS);
                this.#wake = () => resolve(clearTimeout(timer));
            });
        }
    }

    /**
     * @param {...string} names
     * @returns {Message[]}
     */
    all(...names)
    {
        return this.messages.filter(({ message }) => names.includes(message));
    }
}
