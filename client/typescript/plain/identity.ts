import { bytesOf, type Bytes } from '../src/codec.js';
import { Login } from '../src/login.js';

const NAME_BYTES_MAX = 256;

/** All that a page must store to continue after a reload. The key and the token are in Base64. */
export interface Identity {
    name: string;
    clientId: string;
    key?: string;
    accountId?: string;
    token?: string;
}

/** The login of the SDK, whose storage is the identity of a page. */
export class PlainLogin extends Login {
    readonly #storage: { item: string };
    readonly #user: Identity;

    constructor(who: string | Identity, deviceSecret?: Bytes) {
        const { name, clientId, ...stored } = identityOf(who);
        // A device decides the account: the identity may be that of another account.
        const proofs: Partial<Identity> = deviceSecret ? {} : stored;
        const hasAccount = deviceSecret || proofs.token;
        // The SDK takes the clientId of a visitor from the first bytes of its secret.
        const id = new DataView(new ArrayBuffer(8));
        id.setBigInt64(0, BigInt(clientId));
        const secret = btoa(String.fromCharCode(...bytesOf(deviceSecret || new Uint8Array(id.buffer))));
        // A page gets NAME_TOO_LONG from the node, also for a name that no message can hold.
        const sent = bytesOf(name).length > NAME_BYTES_MAX ? 'x'.repeat(NAME_BYTES_MAX) : name;
        const storage = {
            item: JSON.stringify({ ...proofs, who: hasAccount ? 'guest' : `visitor ${sent}`, secret }),
            getItem: (): string => storage.item,
            setItem: (_: string, item: string): string => storage.item = item
        };
        super(hasAccount ? { guest: sent } : { visitor: sent }, storage, '');
        this.#storage = storage;
        this.#user = { name, clientId };
    }

    get identity(): Identity {
        const { key, accountId = '0', token } = JSON.parse(this.#storage.item) as Partial<Identity>;
        return { ...this.#user, ...key && { key }, ...token && { accountId, token } };
    }

    /** A page gets a ban as Closing has it, so the SDK does not fetch the details with the token. */
    override get hasToken(): boolean {
        return false;
    }

    /** An identity has no credential that could replace a refused token. */
    override dropToken(): boolean {
        return false;
    }

    override onRenamed(name: string): void {
        this.#user.name = name;
    }
}

function identityOf(who: string | Identity | null): Identity {
    if (typeof who !== 'object' || who === null) {
        return { name: who ?? '', clientId: String(crypto.getRandomValues(new BigInt64Array(1))[0]) };
    }
    try {
        const [clientId, accountId] = [who.clientId, who.accountId ?? 0].map(id => String(BigInt(id)));
        const [key, token] = [who.key, who.token].map(text => text ? btoa(atob(text)) : undefined);
        return { name: who.name ?? '', clientId, key, accountId, token };
    } catch (cause) {
        throw new TypeError('the identity is damaged: it must be a value of Player.identity', { cause });
    }
}
