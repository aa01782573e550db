// The proofs of a player's identity, and the message with which each new connection presents them.

import { encode, type Message, type Values } from './codec.js';
import type { Code } from './refusal.js';

/** A proof of an account. */
export type Credential =
    { email: string, password: string } | { name: string, password: string } |
    { token: string | (() => string | Promise<string>) } | { steam: string } | { device: Uint8Array };

/**
 * Who connects. A `visitor` has no account. A `guest` has one, whose secret the storage keeps; an empty name lets the
 * cluster choose one. With `create`, the first login with a credential creates its account under that name.
 */
export type Auth = { visitor: string } | { guest: string } | Credential & { create?: string };

/** Keeps the login across a reload, like `localStorage`. Protect it like a password. */
export interface Storage {
    getItem(key: string): string | null;
    setItem(key: string, value: string): void;
}

/** All in Base64 but `who`, which tells the logins of different players apart. */
interface Identity {
    who: string;
    secret: string;
    key?: string;
    token?: string;
    accountId?: string;
    name?: string;
}

const KEY_CODES: Code[] = ['KEY_EXPIRED', 'KEY_FORGED', 'USER_UNKNOWN', 'KICKED'];

const toBase64 = (bytes: Uint8Array): string => btoa(String.fromCharCode(...bytes));
const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text), character => character.charCodeAt(0));

export function randomId(): string {
    return String((crypto.getRandomValues(new BigUint64Array(1))[0] >> 12n) + 1n);
}

export async function proofOf(credential: Credential): Promise<Values<'LoginAccount'>> {
    if ('token' in credential) {
        const { token } = credential;
        return { kind: 'JWT', secret: typeof token === 'string' ? token : await token() };
    }
    return 'email' in credential ? { kind: 'EMAIL', subject: credential.email, secret: credential.password } :
        'steam' in credential ? { kind: 'STEAM', secret: credential.steam } :
        'device' in credential ? { kind: 'DEVICE', secret: credential.device } :
        { kind: 'NAME', name: credential.name, secret: credential.password };
}

export class Login {
    /** The LoginAccount that has no reply yet. */
    call?: Values<'LoginAccount'>;

    readonly #auth: Auth;
    readonly #save: () => void;
    readonly #identity: Identity;

    constructor(auth: Auth, storage: Storage | undefined, item: string) {
        const who = 'visitor' in auth ? `visitor ${auth.visitor}` : 'guest' in auth ? 'guest' :
            'email' in auth ? `email ${auth.email}` : 'name' in auth ? `name ${auth.name}` : 'account';
        let stored: Identity | undefined;
        try {
            stored = JSON.parse(storage?.getItem(`${item} ${who}`) ?? '') as Identity;
            [stored.secret, stored.key ?? '', stored.token ?? ''].forEach(fromBase64);
        } catch {
            stored = undefined; // There is none, or it is damaged.
        }
        this.#auth = auth;
        this.#identity = stored?.who === who ? stored :
            { who, secret: toBase64(crypto.getRandomValues(new Uint8Array(32))) };
        this.#save = () => storage?.setItem(`${item} ${who}`, JSON.stringify(this.#identity));
        this.#save();
    }

    get accountId(): string | undefined {
        return this.#identity.accountId;
    }

    get name(): string {
        return 'visitor' in this.#auth ? this.#auth.visitor : this.#identity.name ?? '';
    }

    get hasKey(): boolean {
        return this.#identity.key !== undefined;
    }

    /** Returns the first message of a connection. */
    async frame(eventSeq: number, callId: number): Promise<Uint8Array> {
        const auth = this.#auth;
        const { key, token, secret } = this.#identity;
        this.call = undefined;
        if (key) {
            return encode('Resume', { eventSeq, key: fromBase64(key) });
        }
        if ('visitor' in auth) {
            const clientId = String(new DataView(fromBase64(secret).buffer).getBigInt64(0));
            return encode('Login', { name: auth.visitor, clientId });
        }
        const name = 'guest' in auth ? auth.guest : auth.create;
        const proof: Values<'LoginAccount'> = token ? { kind: 'TOKEN', secret: fromBase64(token) } : {
            name,
            mayCreate: name !== undefined,
            ...await proofOf('guest' in auth ? { device: fromBase64(secret) } : auth)
        };
        this.call = { ...proof, callId, attempt: 0 };
        return encode('LoginAccount', this.call);
    }

    onWelcome({ key }: Message<'Welcome'>): void {
        this.#update({ key: toBase64(key) });
    }

    onAccepted({ accountId, name, token }: Message<'AccountAccepted'>): void {
        this.call = undefined;
        this.#update({ accountId, name, token: toBase64(token) });
    }

    /** Discards a key that is refused or ended, so that the next attempt is a login. */
    onLoss(code: Code): void {
        if (KEY_CODES.includes(code) || code === 'LOGGED_OUT' || code.startsWith('ACCOUNT_')) {
            this.#update({ key: undefined });
        }
    }

    /** Discards a token that is refused. Returns true if the credential is still worth a try. */
    dropToken(): boolean {
        const hadToken = this.call?.kind === 'TOKEN';
        this.#update({ token: undefined });
        return hadToken;
    }

    #update(change: Partial<Identity>): void {
        Object.assign(this.#identity, change);
        this.#save();
    }
}
