// Requests to the master. They are sent in order, and again with the same number, so that each is applied once.

import type { Message, Name, Values } from './codec.js';
import { hasClass, UNDECIDED } from './generated/protocol.js';
import { Deferred, Refusal, withUnknownOutcome } from './refusal.js';

const SENT_MAX = 8;

interface Request {
    name: Name;
    values: object;
    requestSeq: number;
    isSent: boolean;
    reply: Deferred<Message>;
}

/** True if a refusal is not the reply to its request. */
export function isUndecided({ eventSeq, code }: Message<'Refused'>): boolean {
    return !eventSeq && hasClass(code, UNDECIDED);
}

export class Requests {
    /** Oldest first. Each gets its number when it is first sent. */
    #pending: Request[] = [];
    #lastSeq = 0;

    /** @param transmit sends a request, or returns false to delay it. */
    constructor(private readonly transmit: (name: Name, values: Values<Name>) => boolean) {}

    get isAllSent(): boolean {
        return this.#pending.every(({ isSent }) => isSent);
    }

    add(name: Name, values: object): Promise<Message> {
        const reply = new Deferred<Message>();
        this.#pending.push({ name, values, requestSeq: 0, isSent: false, reply });
        this.send();
        return reply.promise;
    }

    /** Sends the requests that are due. One that must wait delays the later ones. */
    send(): void {
        for (const request of this.#pending.slice(0, SENT_MAX).filter(({ isSent }) => !isSent)) {
            const requestSeq = request.requestSeq || this.#lastSeq + 1;
            if (!this.transmit(request.name, { ...request.values, requestSeq })) {
                return;
            }
            this.#lastSeq = Math.max(this.#lastSeq, requestSeq);
            Object.assign(request, { requestSeq, isSent: true });
        }
    }

    /** The replies to the requests that the master has applied follow. */
    onWelcome(appliedSeq: number): void {
        this.#lastSeq = Math.max(this.#lastSeq, appliedSeq);
        this.#pending.forEach(it => it.isSent = it.requestSeq > 0 && it.requestSeq <= appliedSeq);
    }

    onReply(reply: Message & { requestSeq: number, eventSeq: number }): void {
        const request = this.#pending.find(({ requestSeq }) => requestSeq > 0 && requestSeq === reply.requestSeq);
        if (request && reply.message === 'Refused' && isUndecided(reply)) {
            request.isSent = false;
        } else if (request) {
            this.#pending = this.#pending.filter(it => it !== request);
            if (reply.message === 'Refused') {
                request.reply.reject(new Refusal(reply.code, reply.sentence));
            } else {
                request.reply.resolve(reply);
            }
            this.send();
        }
    }

    /** Ends the requests whose replies a full mailbox has dropped. */
    onResync(appliedSeq: number): void {
        const refusal = withUnknownOutcome(new Refusal('REPLY_LOST', 'The request was applied, but its reply is lost'));
        this.giveUp(({ requestSeq }) => requestSeq <= appliedSeq, refusal);
    }

    /** Ends some of the requests that were sent. */
    giveUp(isEnded: (request: Request) => boolean, refusal: Refusal): void {
        const isLost = (it: Request): boolean => it.requestSeq > 0 && isEnded(it);
        this.#pending.filter(isLost).forEach(({ reply }) => reply.reject(refusal));
        this.#pending = this.#pending.filter(it => !isLost(it));
    }

    onUserGone(refusal: Refusal): void {
        this.#lastSeq = 0;
        this.#pending.splice(0).forEach(({ requestSeq, reply }) =>
            reply.reject(requestSeq > 0 ? withUnknownOutcome(refusal) : refusal));
    }
}
