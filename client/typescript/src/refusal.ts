import type { RefusalCode } from './generated/protocol.js';

/** The codes of the protocol, and those that only the SDK gives. */
export type Code = RefusalCode | 'REPLY_LOST' | 'TYPES_MISMATCH' | 'CONNECTION_FAILED';

/** The error with which a promise of the SDK is rejected. docs/protocol.md explains each code. */
export class Refusal extends Error {
    override readonly name = 'Refusal';

    constructor(readonly code: Code, sentence?: string) {
        super(sentence || code);
    }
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
