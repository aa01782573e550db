// The proofs of a player's identity, and the message with which each new connection presents them.

const KEY_CODES = ['KEY_EXPIRED', 'KEY_FORGED', 'USER_UNKNOWN', 'KICKED'];

/**
 * All that a page must store to continue after a reload. JSON can hold it. Protect it like a password.
 *
 * @typedef {object} Identity
 * @property {string} name
 * @property {string} clientId
 * @property {string} [key] of the last Welcome, in Base64.
 * @property {string} [accountId]
 * @property {string} [token] of the last login to the account, in Base64.
 */

const toBase64 = bytes => bytes && btoa(String.fromCharCode(...bytes));
const fromBase64 = text => text && Uint8Array.from(atob(text), character => character.charCodeAt(0));

export class Login
{
    /** 0 for a visitor. */
    accountId = 0n;
    /** @type {Uint8Array | undefined} */
    key;

    #name;
    #clientId;
    #token;
    #deviceSecret;
    /** The login of the last Welcome, which a reconnect continues; undefined until then. */
    #loginId;
    #isLoggedOut = false;
    /** The values of the LoginAccount that has no reply yet, or null. */
    #call = null;

    /**
     * @param {string | Identity} who
     * @param {Uint8Array} [deviceSecret]
     * @throws {TypeError} if a stored identity is damaged.
     */
    constructor(who, deviceSecret)
    {
        this.#deviceSecret = deviceSecret;
        if (typeof who !== 'object' || who === null)
        {
            this.#name = who ?? '';
            this.#clientId = crypto.getRandomValues(new BigInt64Array(1))[0];
            return;
        }
        try
        {
            this.#name = who.name;
            this.#clientId = BigInt(who.clientId);
            this.key = fromBase64(who.key);
            this.accountId = BigInt(who.accountId ?? 0);
            this.#token = fromBase64(who.token);
        }
        catch (cause)
        {
            throw new TypeError('the identity is damaged: it must be a value of Player.identity', { cause });
        }
        if (deviceSecret)
        {
            // The identity may be that of another account.
            [this.key, this.#token, this.accountId] = [undefined, undefined, 0n];
        }
    }

    /** @returns {Identity} */
    get identity()
    {
        if (this.#isLoggedOut)
        {
            return { name: this.#name, clientId: String(this.#clientId) };
        }
        const account = this.#token && { accountId: String(this.accountId), token: toBase64(this.#token) };
        return { name: this.#name, clientId: String(this.#clientId), key: toBase64(this.key), ...account };
    }

    /**
     * Resumes or logs in on a new connection.
     *
     * @param {import('./connection.mjs').Connection} connection
     * @param {bigint} eventSeq the last event that the player has received.
     * @param {bigint} callId an unused id.
     */
    enter(connection, eventSeq, callId)
    {
        this.#call = null;
        if (this.key)
        {
            const isReturn = this.#loginId === undefined ? 'FALSE' : 'TRUE';
            connection.enter('Resume', { eventSeq, isReturn, key: this.key });
        }
        else if (this.#deviceSecret || this.#token)
        {
            const proof = this.#deviceSecret ?
                { kind: 'DEVICE', mayCreate: 'TRUE', name: this.#name, secret: this.#deviceSecret } :
                { kind: 'TOKEN', mayCreate: 'FALSE', secret: this.#token };
            this.#call = { ...proof, callId, attempt: 0, loginId: this.#loginId ?? 0n };
            connection.enter('LoginAccount', this.#call);
        }
        else
        {
            connection.enter('Login', { name: this.#name, clientId: this.#clientId });
        }
    }

    /**
     * Repeats a login to an account. Each attempt goes to the next world node.
     *
     * @param {import('./connection.mjs').Connection} connection
     */
    repeat(connection)
    {
        if (this.#call)
        {
            this.#call.attempt++;
            connection.enter('LoginAccount', this.#call);
        }
    }

    /**
     * True if the id is that of the unanswered login.
     *
     * @param {bigint} callId
     */
    awaits(callId)
    {
        return this.#call?.callId === callId;
    }

    /**
     * Keeps the token for later logins. Unlike the device's secret, an operator can revoke it.
     *
     * @param {{accountId: bigint, token: Uint8Array}} accepted
     */
    onAccepted({ accountId, token })
    {
        this.accountId = accountId;
        this.#token = token;
        this.#deviceSecret = undefined;
        this.#call = null;
    }

    /** @param {{key: Uint8Array, loginId?: bigint}} welcome */
    onWelcome({ key, loginId })
    {
        this.key = key;
        this.#loginId = loginId ?? 0n;
    }

    /** @param {{name: string}} change */
    onRenamed({ name })
    {
        this.#name = name;
    }

    /** The token that a logout ends. A session node that names no login cannot end a token. */
    get tokenToEnd()
    {
        return this.#loginId > 0n ? this.#token : undefined;
    }

    /** Takes key and token out of the identity. The key still serves to deliver the logout. */
    onLogout()
    {
        this.#isLoggedOut = true;
    }

    /**
     * Discards a key that was refused, so that the next attempt is a login.
     *
     * @param {string} code
     */
    onLoss(code)
    {
        this.key = KEY_CODES.includes(code) ? undefined : this.key;
    }
}
