import type { Name, Values } from './codec.js';
import type { Messages } from './generated/protocol.js';
import { proofOf, type Credential } from './login.js';
import type { Code, Refusal } from './refusal.js';
import type { Session } from './session.js';

export type AccountDescription = Omit<Messages['AccountDescribed'], 'callId'>;
export type Profile = Messages['ProfilesRead']['profiles'][0];

/** The account of the player. docs/accounts.md has the rules. */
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

    /** Adds a way to log in, such as an e-mail address for a guest. */
    async link(credential: Credential): Promise<AccountDescription> {
        return this.#call('LinkCredential', await proofOf(credential));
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

    delete(): Promise<void> {
        return this.#closingCall('OWNER_DELETED', 'DeleteAccount', {});
    }

    #call<N extends Name>(name: N, values: Values<N>): Promise<AccountDescription> {
        return this.session.call(name, values, 'AccountDescribed');
    }

    /** The closing that the call causes may overtake its reply. */
    async #closingCall<N extends Name>(closing: Code, name: N, values: Values<N>): Promise<void> {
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
        const accounts = accountIds.map(accountId => ({ accountId }));
        return (await this.session.call('ReadProfiles', { accounts }, 'ProfilesRead')).profiles;
    }

    async find(name: string): Promise<Profile | undefined> {
        return (await this.session.call('FindProfile', { name }, 'ProfilesRead')).profiles[0];
    }
}
