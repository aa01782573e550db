// Requests to the master. They are sent in order, and again with the same number, so that each is applied once.

import { Refusal } from './refusal.mjs';

const REQUESTS_MAX = 8;
/** After such a refusal by the session node, only the same request again shows what the master has decided. */
const UNDECIDED_CODES = ['MASTER_UNAVAILABLE', 'REQUEST_PENDING', 'REQUESTS_TOO_MANY'];

/** @typedef {import('./connection.mjs').Message} Message */

export class Requests
{
    #transmit;
    /** Requests without a reply, oldest first. Each gets its number when it is first sent. */
    #pending = [];
    #lastSeq = 0n;

    /** @param {(name: string, values: object) => boolean} transmit sends a request, or returns false to delay it. */
    constructor(transmit)
    {
        this.#transmit = transmit;
    }

    /** True if no request waits to be sent. */
    get isAllSent()
    {
        return this.#pending.every(request => request.isSent);
    }

    /**
     * True if a Leave of an instance has no reply yet.
     *
     * @param {bigint} instanceId
     */
    isLeaving(instanceId)
    {
        return this.#pending.some(({ name, values }) => name === 'Leave' && values.instanceId === instanceId);
    }

    /**
     * @param {string} name
     * @param {object} values
     * @param {(reply: Message) => void} resolve
     * @param {(refusal: Refusal) => void} reject
     */
    add(name, values, resolve, reject)
    {
        this.#pending.push({ name, values, requestSeq: 0n, isSent: false, resolve, reject });
        this.send();
    }

    /** Sends the requests that are due. One that must wait delays the later ones. */
    send()
    {
        for (const request of this.#pending.slice(0, REQUESTS_MAX).filter(({ isSent }) => !isSent))
        {
            const requestSeq = request.requestSeq || this.#lastSeq + 1n;
            if (!this.#transmit(request.name, { ...request.values, requestSeq }))
            {
                return;
            }
            this.#lastSeq = request.requestSeq ? this.#lastSeq : requestSeq;
            Object.assign(request, { requestSeq, isSent: true });
        }
    }

    /**
     * Marks the requests that the master has not applied, for `send`. The replies to the others follow.
     *
     * @param {bigint} appliedSeq
     */
    onWelcome(appliedSeq)
    {
        this.#lastSeq = appliedSeq > this.#lastSeq ? appliedSeq : this.#lastSeq;
        this.#pending.forEach(request => request.isSent = request.requestSeq > 0n && request.requestSeq <= appliedSeq);
    }

    /**
     * Marks a request that a refusal of the session node has left undecided, for `send`.
     *
     * @param {Message} refusal
     * @returns {boolean} true if the refusal is not the reply to its request.
     */
    retries({ requestSeq, eventSeq, code })
    {
        const request = this.#find(requestSeq);
        if (!request || eventSeq || !UNDECIDED_CODES.includes(code))
        {
            return false;
        }
        request.isSent = false;
        return true;
    }

    /** @param {Message} reply */
    onReply(reply)
    {
        const request = this.#find(reply.requestSeq);
        if (request)
        {
            this.#pending.splice(this.#pending.indexOf(request), 1);
            reply.message === 'Refused' ?
                request.reject(new Refusal(reply.code, reply.sentence)) : request.resolve(reply);
            this.send();
        }
    }

    /**
     * Ends the requests whose replies a full mailbox has dropped.
     *
     * @param {bigint} appliedSeq
     */
    onResync(appliedSeq)
    {
        const isLost = ({ requestSeq }) => requestSeq > 0n && requestSeq <= appliedSeq;
        this.#pending.filter(isLost).forEach(request =>
            request.reject(new Refusal('REPLY_LOST', 'The request was applied, but its reply is lost')));
        this.#pending = this.#pending.filter(request => !isLost(request));
    }

    /** @param {Refusal} refusal */
    onUserGone(refusal)
    {
        this.#lastSeq = 0n;
        this.#pending.splice(0).forEach(request => request.reject(refusal));
    }

    #find(requestSeq)
    {
        return requestSeq ? this.#pending.find(request => request.requestSeq === requestSeq) : undefined;
    }
}
