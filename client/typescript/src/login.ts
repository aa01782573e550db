// The proofs of a player's identity, and the message with which each new connection presents them.

import { encode, type Message, type Values } from './codec.js';
import { ENDS_KEY, ENDS_TOKEN, hasClass } from './generated/protocol.js';
import { Refusal, type Code } from './refusal.js';

/** A proof of an account. */
export type Credential =
    { email: string, password: string } | { name: string, password: string } |
    { token: string | (() => string | Promise<string>) } | { steam: string } | { device: Uint8Array } |
    { steamTicket: () => string | Promise<string> };

/**
 * Who connects. A `visitor` has no account. A `guest` has one, whose secret the storage keeps; an empty name lets the
 * cluster choose one. With `create`, the first login with a credential creates its account under that name. A given
 * credential is always checked. `stored` continues the last login with a credential, unless a logout has ended it.
 * With the `code` that `requestPasswordReset` has mailed, the password becomes the new one of the account.
 * The `hint` is the address or the name of a login that the SDK of release 0.3 has stored.
 */
export type Auth = { visitor: string } | { guest: string } | { stored: true, hint?: string } |
    Credential & { create?: string } | { email: string, password: string, code: string };

type AnyAuth = Auth | { forgotten: string };

/** Keeps the login across a reload, like `localStorage`. Protect it like a password. */
export interface Storage {
    getItem(key: string): string | null;
    setItem(key: string, value: string): void;
}

/** Secrets are in Base64. `who` tells the logins of different players apart. */
interface Identity {
    who: string;
    secret: string;
    key?: string;
    token?: string;
    tokenExpiresMs?: number;
    accountId?: string;
    name?: string;
}

const toBase64 = (bytes: Uint8Array): string => btoa(String.fromCharCode(...bytes));
const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text), character => character.charCodeAt(0));

export function randomId(): string {
    return String((crypto.getRandomValues(new BigUint64Array(1))[0] >> 12n) + 1n);
}

export async function proofOf(credential: Credential): Promise<Values<'LoginAccount'>> {
    // A function is called for each use, since a token expires, and a ticket may be valid only once.
    if ('token' in credential) {
        const { token } = credential;
        return { kind: 'JWT', secret: typeof token === 'string' ? token : await token() };
    }
    return 'steamTicket' in credential ? { kind: 'STEAM', secret: await credential.steamTicket() } :
        'email' in credential ? { kind: 'EMAIL', subject: credential.email, secret: credential.password } :
        'steam' in credential ? { kind: 'STEAM', secret: credential.steam } :
        'device' in credential ? { kind: 'DEVICE', secret: credential.device } :
        { kind: 'NAME', name: credential.name, secret: credential.password };
}

/** Returns undefined if the storage cannot be read. */
function textOf(storage: Storage | undefined, item: string): string | undefined {
    try {
        return storage?.getItem(item) ?? '';
    } catch {
        return undefined;
    }
}

/** Returns undefined if there is no identity, or a damaged one. */
function parse(text = ''): Identity | undefined {
    try {
        const stored = JSON.parse(text) as Identity;
        [stored.secret, stored.key ?? '', stored.token ?? ''].forEach(fromBase64);
        return stored;
    } catch {
        return undefined;
    }
}

/**
 * Moves a login of release 0.3 to the item of the last login. That release has an item for each address and each name,
 * and does not note the last one. So only a hint chooses between several accounts. Its logout removes the key
 * and leaves the token, so an item without a key does not count. Other credentials already use the item of the last
 * login, but without `tokenExpiresMs`. Returns true if the hint names another account than a newer login.
 */
function migrate(storage: Storage, item: string, hint: string | undefined): boolean {
    const last = parse(textOf(storage, `${item} account`));
    const keys = hint ? [`${item} email ${hint}`, `${item} name ${hint}`] : last?.key ? [] : Object.keys(storage);
    const logins = keys.flatMap(key => {
        const stored = parse(textOf(storage, key));
        return stored?.key && key === `${item} ${stored.who}` && /^(email|name) /.test(stored.who) ? [stored] : [];
    });
    // A logout leaves the item, so that the next start does not continue the older login of another player.
    if (last && (!last.token || 'tokenExpiresMs' in last)) {
        return !!hint && logins.some(it => it.accountId !== last.accountId);
    }
    if (new Set(logins.map(it => it.accountId)).size === 1) {
        storage.setItem(`${item} account`, JSON.stringify({ ...logins[0], who: 'account', tokenExpiresMs: 0 }));
        logins.forEach(it => storage.setItem(`${item} ${it.who}`, ''));
    } else if (last) {
        storage.setItem(`${item} account`, last.key ? JSON.stringify({ ...last, tokenExpiresMs: 0 }) : '');
    }
    return false;
}

export class Login {
    /** The LoginAccount that has no reply yet. */
    call?: Values<'LoginAccount'>;

    readonly #auth: AnyAuth;
    readonly #identity: Identity;
    #save?: (identity: Identity) => void;
    /** The login of the last Welcome, which a reconnect continues; undefined until then. */
    #loginId?: string;

    constructor(auth: AnyAuth, storage: Storage | undefined, item: string) {
        const who = 'visitor' in auth ? `visitor ${auth.visitor}` : 'guest' in auth ? 'guest' : 'account';
        const hasCredential = who === 'account' && !('stored' in auth);
        const isOther = 'stored' in auth && storage && migrate(storage, item, auth.hint);
        const key = `${item} ${who}`;
        // A new secret would replace that of a guest for good. So a storage that fails to read ends the login.
        const text = who === 'guest' ? storage?.getItem(key) ?? '' : textOf(storage, key);
        const stored = parse(text);
        // The secret of a guest also outlasts damage to the rest of its item.
        const secret = who === 'guest' && /"secret":"([A-Za-z\d+/]{43}=)"/.exec(text ?? '')?.[1];
        this.#auth = auth;
        this.#identity = !hasCredential && stored?.who === who ? stored :
            { who, secret: secret || toBase64(crypto.getRandomValues(new Uint8Array(32))) };
        if ('stored' in auth && (isOther || !this.#identity.token)) {
            throw new Refusal('TOKEN_EXPIRED', 'The storage has no login');
        }

        // Earlier versions keep a token for each address and each name, which no logout would remove.
        const earlier = 'email' in auth ? `${item} email ${auth.email}` : 'name' in auth && `${item} name ${auth.name}`;
        this.#save = identity => {
            // The last login stays until a node has accepted the credential.
            if (!hasCredential || this.accountId) {
                storage?.setItem(key, JSON.stringify(identity));
            }
            if (identity.token && earlier && storage?.getItem(earlier)) {
                storage.setItem(earlier, '');
            }
        };
        this.#save(this.#identity);
        if (hasCredential && text !== undefined) {
            // A storage that cannot be written fails here, and not in the middle of the login.
            storage?.setItem(key, text);
        }
    }

    /** The credential of a guest, which only the SDK has. */
    get device(): Credential | undefined {
        return 'guest' in this.#auth ? { device: fromBase64(this.#identity.secret) } : undefined;
    }

    get accountId(): string | undefined {
        return this.#identity.accountId;
    }

    get name(): string {
        return 'visitor' in this.#auth ? this.#auth.visitor : this.#identity.name ?? '';
    }

    get hasToken(): boolean {
        return this.#identity.token !== undefined;
    }

    get hasKey(): boolean {
        return this.#identity.key !== undefined;
    }

    /** The token that a logout ends. A session node that names no login cannot end a token. */
    get tokenToEnd(): Uint8Array | undefined {
        const { token } = this.#identity;
        return token && this.#loginId !== '0' ? fromBase64(token) : undefined;
    }

    /** Returns the first message of a connection. */
    async frame(eventSeq: number, callId: number): Promise<Uint8Array> {
        const auth = this.#auth;
        const { key, token, secret } = this.#identity;
        const isReturn = this.#loginId !== undefined;
        this.call = undefined;
        if (key) {
            return encode('Resume', { eventSeq, isReturn, key: fromBase64(key) });
        }
        if ('visitor' in auth) {
            const clientId = String(new DataView(fromBase64(secret).buffer).getBigInt64(0));
            return encode('Login', { name: auth.visitor, clientId });
        }
        const name = 'guest' in auth ? auth.guest : 'create' in auth ? auth.create : undefined;
        const proof: Values<'LoginAccount'> = token ? { kind: 'TOKEN', secret: fromBase64(token) } :
            'forgotten' in auth ? { kind: 'EMAIL', reset: 'ASK', subject: auth.forgotten } :
            'code' in auth && auth.code !== undefined && !isReturn ? {
                kind: 'EMAIL', reset: 'FINISH', subject: auth.email,
                secret: `${auth.code.replaceAll('\n', '')}\n${auth.password}`
            } :
            { name, mayCreate: name !== undefined && !isReturn, ...await proofOf(this.device ?? auth as Credential) };
        this.call = { ...proof, callId, attempt: 0, loginId: this.#loginId };
        return encode('LoginAccount', this.call);
    }

    onWelcome({ key, loginId }: Message<'Welcome'>): void {
        this.#loginId = loginId ?? '0';
        this.#update({ key: toBase64(key) });
    }

    onAccepted({ accountId, name, token, tokenExpiresMs }: Message<'AccountAccepted'>): void {
        this.call = undefined;
        this.#update({ accountId, name, token: toBase64(token), tokenExpiresMs });
    }

    onRenamed(name: string): void {
        this.#update({ name });
    }

    /** Takes key and token out of the storage at once, because the page may close before a node has replied. */
    onLogout(): void {
        const { who, secret } = this.#identity;
        this.#save?.({ who, secret });
        this.#save = undefined;
    }

    /** Discards a key that is refused or ended, so that the next attempt is a login. */
    onLoss(code: Code): void {
        if (hasClass(code, ENDS_KEY)) {
            this.#update({ key: undefined });
        } else if (code === 'OWNER_DELETED') {
            this.onLogout();
        }
    }

    /**
     * Discards a token that is refused. Returns true if the credential is still worth a try. A client that returns by
     * itself replaces only a token whose time is over, since it would otherwise undo a logout everywhere.
     */
    dropToken(code: Code, nowMs: number): boolean {
        if (this.call?.kind !== 'TOKEN' || !hasClass(code, ENDS_TOKEN)) {
            return false;
        }
        this.#update({ token: undefined });
        return !('stored' in this.#auth) && code !== 'OWNER_DELETED' &&
            (this.#loginId === undefined || nowMs >= (this.#identity.tokenExpiresMs ?? 0));
    }

    #update(change: Partial<Identity>): void {
        Object.assign(this.#identity, change);
        this.#save?.(this.#identity);
    }
}
