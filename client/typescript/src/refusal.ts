import { hasClass, OVERLOAD, type RefusalCode } from './generated/protocol.js';

/** The codes of the protocol, and those that only the SDK gives. */
export type Code = RefusalCode | 'REPLY_LOST' | 'TYPES_MISMATCH' | 'CONNECTION_FAILED';

/** The delay that the protocol sets after OVERLOADED. It also suits a server that is full. */
const OVERLOAD_MS = 5_000;

/** The error with which a promise of the SDK is rejected. docs/reference/protocol.md explains each code. */
export class Refusal extends Error {
    override readonly name = 'Refusal';

    /**
     * @param untilMs the epoch time at which a ban, a mute or a delay ends; 0 if there is no end.
     * @param isOutcomeUnknown true if the call was sent and has no reply, so that it may have had its effect.
     */
    constructor(readonly code: Code, sentence?: string,
        readonly untilMs = hasClass(code, OVERLOAD) ? Date.now() + OVERLOAD_MS : 0,
        readonly isOutcomeUnknown = false) {
        super(sentence || code);
    }
}

/** Returns a refusal for a call or request that may have had its effect. */
export function withUnknownOutcome({ code, message, untilMs }: Refusal): Refusal {
    return new Refusal(code, message, untilMs, true);
}

/** A promise with the functions that settle it. Nobody has to wait for it. */
export class Deferred<T> {
    resolve!: (value: T) => void;
    reject!: (refusal: unknown) => void;
    readonly promise = new Promise<T>((resolve, reject) => Object.assign(this, { resolve, reject }));

    constructor() {
        this.promise.catch(() => undefined);
    }
}
