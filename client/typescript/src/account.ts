import type { RequestFor, Values } from './codec.js';
import type { Messages } from './generated/protocol.js';
import { proofOf, type Credential } from './login.js';
import type { Code, Refusal } from './refusal.js';
import type { Session } from './session.js';

const PROFILES_PER_CALL = 200;

type AccountCall = RequestFor<'AccountDescribed'>;

export type AccountDescription = Omit<Messages['AccountDescribed'], 'callId'>;
export type Profile = Messages['ProfilesRead']['profiles'][0];

/** The account of the player. docs/clients/accounts.md has the rules. */
export class Account {
    /** @internal */
    constructor(private readonly session: Session) {}

    /** The permanent id; undefined for a visitor. */
    get id(): string | undefined {
        return this.session.login.accountId;
    }

    describe(): Promise<AccountDescription> {
        return this.#call('DescribeAccount', {});
    }

    /** Shows a credential again. After the refusal CREDENTIAL_REQUIRED, call this method and repeat the change. */
    async confirm(credential: Credential): Promise<void> {
        await this.session.request('ConfirmCredential', await proofOf(credential));
    }

    /** Mails a code to the address of the account, unless that address is verified. */
    sendVerification(): Promise<AccountDescription> {
        return this.#call('VerifyEmail', { asksForCode: true });
    }

    verifyEmail(code: string): Promise<AccountDescription> {
        return this.#call('VerifyEmail', { code });
    }

    /** The player stays logged in, and keeps its seat. */
    async rename(name: string): Promise<AccountDescription> {
        return this.#named(await this.#call('RenameAccount', { name }));
    }

    /** Adds a way to log in, such as an e-mail address for a guest. A `name` also becomes that of the account. */
    async link(credential: Credential): Promise<AccountDescription> {
        const { kind, name, subject, secret } = await proofOf(credential);
        const chosen = name === this.session.login.name ? undefined : name;
        return this.#named(await this.#call('LinkCredential', { kind, subject: subject ?? chosen, secret }));
    }

    unlink(credentialId: string): Promise<AccountDescription> {
        return this.#call('UnlinkCredential', { credentialId });
    }

    /** Closes all clients of the account, this one too. */
    changePassword(oldPassword: string, newPassword: string): Promise<void> {
        return this.#closingCall('ACCOUNT_LOGGED_OUT', 'ChangePassword', { oldPassword, newPassword });
    }

    logOutEverywhere(): Promise<void> {
        return this.#closingCall('ACCOUNT_LOGGED_OUT', 'LogOutEverywhere', {});
    }

    async delete(): Promise<void> {
        await this.#closingCall('OWNER_DELETED', 'DeleteAccount', {});
        this.session.login.onLogout();
    }

    /** The notice of the master may arrive after the reply. */
    #named(account: AccountDescription): AccountDescription {
        this.session.login.onRenamed(account.name);
        return account;
    }

    /** The application does not know the credential of a guest, so the SDK shows that credential. */
    #call<N extends AccountCall>(name: N, values: Values<N>): Promise<AccountDescription> {
        const call = (): Promise<AccountDescription> => this.session.request(name, values);
        return call().catch(async (refusal: Refusal) => {
            const { device } = this.session.login;
            if (refusal.code !== 'CREDENTIAL_REQUIRED' || !device) {
                throw refusal;
            }
            await this.confirm(device).catch((failure: Refusal) => {
                // The device has been unlinked, so the application must show another credential.
                throw failure.code === 'CREDENTIAL_WRONG' ? refusal : failure;
            });
            return call();
        });
    }

    /** The closing that the call causes may overtake its reply. */
    async #closingCall<N extends AccountCall>(closing: Code, name: N, values: Values<N>): Promise<void> {
        await this.#call(name, values).catch((refusal: Refusal) => {
            if (refusal.code !== closing) {
                throw refusal;
            }
        });
    }
}

/** The public names of accounts. */
export class Profiles {
    /** @internal */
    constructor(private readonly session: Session) {}

    /** Leaves out the accounts that do not exist. */
    async read(accountIds: string[]): Promise<Profile[]> {
        const rest = accountIds.map(accountId => ({ accountId }));
        const profiles: Profile[] = [];
        while (rest.length > 0) {
            const accounts = rest.splice(0, PROFILES_PER_CALL);
            profiles.push(...(await this.session.request('ReadProfiles', { accounts })).profiles);
        }
        return profiles;
    }

    async find(name: string): Promise<Profile | undefined> {
        return (await this.session.request('FindProfile', { name })).profiles[0];
    }
}
