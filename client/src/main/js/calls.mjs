// Calls to world nodes. No node stores a call, so each is repeated until it has a reply.

import { Refusal } from './refusal.mjs';

/** @typedef {import('./connection.mjs').Message} Message */

/**
 * True if a refused call, or login to an account, is repeated.
 *
 * @param {Message} refusal a CallRefused.
 */
export function isTemporary({ code, untilMs })
{
    return code === 'RATE_LIMITED' || code === 'AUTH_BUSY' || code === 'NO_WORLD_NODE' && untilMs !== 0n;
}

export class Calls
{
    #channel;
    #pending = new Map();
    #lastId = 0n;

    /** @param {import('./player.mjs').Channel} channel */
    constructor(channel)
    {
        this.#channel = channel;
    }

    /** @returns {bigint} */
    nextId()
    {
        return ++this.#lastId;
    }

    /**
     * @param {string} name
     * @param {object} [values]
     * @returns {Promise<Message>} the reply.
     */
    call(name, values = {})
    {
        return new Promise((resolve, reject) =>
        {
            this.#channel.requireOpen();
            const call = { ...values, name, callId: this.nextId(), attempt: 0, resolve, reject };
            this.#pending.set(call.callId, call);
            this.#channel.send(name, call);
        });
    }

    /** @param {Message} reply */
    onReply(reply)
    {
        const call = this.#pending.get(reply.callId);
        if (call && !isTemporary(reply))
        {
            this.#pending.delete(reply.callId);
            reply.code ? call.reject(new Refusal(reply.code)) : call.resolve(reply);
        }
    }

    onWelcome()
    {
        this.#pending.forEach(call => this.#channel.send(call.name, call));
    }

    /** Each attempt goes to the next world node. */
    onTick()
    {
        this.#pending.forEach(call => this.#channel.send(call.name, { ...call, attempt: ++call.attempt }));
    }

    onClosed()
    {
        this.#pending.forEach(call => call.reject(new Refusal('NOT_LOGGED_IN')));
        this.#pending.clear();
    }
}
