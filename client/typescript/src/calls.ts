// Calls to world nodes and queries of the replicas. No node stores one, so each is repeated until it has a reply.

import type { Message, Name, Values } from './codec.js';
import { hasClass, LAYOUTS, TEMPORARY } from './generated/protocol.js';
import { Deferred, Refusal, withUnknownOutcome, type Code } from './refusal.js';

const CALLS_MAX = 256;

/** The replies to so many calls fit into the session node's buffer for one player. */
const SENT_MAX = 8;
const ATTEMPTS_MAX = 12;
const REPEAT_MS = 1_000;

interface Call {
    id: number;
    name: Name;
    parts: object[];

    /** A write waits for the earlier writes, and is repeated without a limit. */
    isWrite: boolean;
    attempts: number;
    dueMs: number;

    /** The parts of the result of a service so far. */
    result: string;
    reply: Deferred<Message>;
}

/** True if a refused call, query or login is repeated. */
export function isTemporary({ code, untilMs }: { code: Code, untilMs?: number }): boolean {
    return hasClass(code, TEMPORARY) && (code !== 'NO_WORLD_NODE' || Boolean(untilMs));
}

export class Calls {
    lastId = 0;
    #pending: Call[] = [];

    constructor(private readonly transmit: (name: Name, values: Values<Name>) => boolean) {}

    nextId(): number {
        return ++this.lastId;
    }

    add(name: Name, parts: object[], isWrite: boolean): Promise<Message> {
        if (this.#pending.length === CALLS_MAX) {
            throw new Refusal('CALLS_TOO_MANY');
        }
        const reply = new Deferred<Message>();
        this.#pending.push({ id: this.nextId(), name, parts, isWrite, attempts: 0, dueMs: 0, result: '', reply });
        this.send();
        return reply.promise;
    }

    /** Sends what is due. Each attempt goes to the next world node. */
    send(): void {
        const write = this.#pending.find(({ isWrite }) => isWrite);
        const nowMs = performance.now();
        for (const call of this.#pending.filter(it => !it.isWrite || it === write).slice(0, SENT_MAX)) {
            const head = { callId: call.id, queryId: call.id, attempt: call.attempts & 0x7F };
            if (call.dueMs > nowMs) {
                continue;
            } else if (!call.isWrite && call.attempts === ATTEMPTS_MAX) {
                this.#take(call).reject(withUnknownOutcome(new Refusal('CALL_TIMED_OUT')));
            } else if (call.parts.every(part => this.transmit(call.name, { ...part, ...head }))) {
                call.dueMs = nowMs + REPEAT_MS * Math.min(3, 1 + (call.attempts++ >> 1));
            }
        }
    }

    /** An earlier attempt of a write may have been stored, so the lack of a world node never refuses a write. */
    onReply(id: number, reply: Message): void {
        const call = this.#pending.find(it => it.id === id);
        if (call && reply.message === 'ServiceReplied') {
            reply.result = call.result += reply.result;
        }
        if (call && reply.message === 'ServiceReplied' && reply.nextStart) {
            // The call keeps its place and its world node. The new id drops the repeats of the last part.
            call.parts = [{ ...call.parts[0], start: reply.nextStart }];
            call.id = this.nextId();
            call.attempts--;
            call.dueMs = 0;
        } else if (call && reply.message !== 'Refused' && reply.message !== 'CallRefused') {
            this.#take(call).resolve(reply);
        } else if (call && (reply.message === 'Refused' || reply.message === 'CallRefused') &&
            !isTemporary(reply) && !(call.isWrite && reply.code === 'NO_WORLD_NODE')) {
            const [, , , , , unknownAfter] = LAYOUTS[call.name];
            this.#take(call).reject('detail' in reply ?
                new Refusal(reply.code, reply.detail, reply.untilMs, reply.code === unknownAfter) :
                new Refusal(reply.code, reply.sentence));
        }
        this.send();
    }

    /** Ends some of the calls that were sent. */
    giveUp(isEnded: (call: Call) => boolean, refusal: Refusal): void {
        this.#pending.filter(it => it.attempts > 0 && isEnded(it)).forEach(it => this.#take(it).reject(refusal));
    }

    onWelcome(): void {
        this.#pending.forEach(call => call.dueMs = 0);
    }

    onClosed(refusal: Refusal): void {
        this.#pending.splice(0).forEach(({ attempts, reply }) =>
            reply.reject(attempts > 0 ? withUnknownOutcome(refusal) : refusal));
    }

    #take(call: Call): Deferred<Message> {
        this.#pending = this.#pending.filter(it => it !== call);
        return call.reply;
    }
}
