import { bytesOf, decode, textOf, type Bytes, type Message, type Values } from './codec.js';
import { Emitter } from './emitter.js';
import type { GuildAction, GuildAdmission, GuildMemberState, GuildPermission, Messages } from './generated/protocol.js';
import { Deferred, Refusal, withUnknownOutcome } from './refusal.js';
import type { Session } from './session.js';
import { ANY_VERSION, balancesOf, listDocuments, readDocument, type ListedDocument, type StoredDocument }
    from './store.js';

const PAGE_ITEMS = 50;
const PREFIX_BYTES_MAX = 32;

/** After this time without a result, the outcome of a deposit or a withdrawal is unknown. */
const TRANSFER_MS = 60_000;

/** By their bits. */
const PERMISSIONS: GuildPermission[] = ['INVITE', 'ACCEPT', 'KICK', 'SET_RANK', 'DESCRIBE', 'CHAT', 'DEPOSIT',
    'WITHDRAW', 'WRITE_DOCUMENTS', 'READ_AUDIT'];

export interface Membership {
    guildId: string;
    rank: number;
    permissions: GuildPermission[];
}

/** `next` is the cursor of the next page, or undefined. */
export interface Page<T> {
    items: T[];
    next?: string;
}

export type ListedGuild = Messages['GuildsFound']['guilds'][0];
export type GuildOffer = Messages['GuildOffersFound']['offers'][0];
export type GuildChange = Omit<Messages['GuildChanged'], 'position' | 'permissions'>;
export type Roster = Omit<Messages['GuildRosterFound'], 'queryId' | 'position' | 'afterNumber' | 'ranks'> &
    { ranks: { name: string, permissions: GuildPermission[] }[], next?: string };

const permissionsOf = (bits: number): GuildPermission[] => PERMISSIONS.filter((_, bit) => bits >> bit & 1);

/** Removes differences of case, and joiners, as the cluster does for names. */
function fold(text: string): string {
    return [...text.replace(/[\u200C\u200D]/g, '')]
        .map(it => it === '\u0131' ? it : it.toLowerCase().toUpperCase().toLowerCase()).join('').normalize('NFKC');
}

/** The guild of the account. docs/clients/social.md has the rules. */
export class Guild extends Emitter<{
    membership: [membership: Membership | undefined],
    change: [change: GuildChange],
    memberState: [accountId: string, state: GuildMemberState],
    offer: [offer: Omit<Messages['GuildOfferChanged'], 'eventSeq'>]
}> {
    membership?: Membership;

    readonly #session: Session;

    /** The results of deposits and withdrawals, by guild and revision. A result may overtake the code that waits. */
    readonly #transfers = new Map<string, Deferred<void>>();

    /** @internal */
    constructor(session: Session) {
        super();
        this.#session = session;
        session.on('GuildMembership', ({ guildId, rank, permissions }) => this.emit('membership', this.membership =
            guildId === '0' ? undefined : { guildId, rank, permissions: permissionsOf(permissions) }));
        session.on('GuildChanged', change => this.emit('change', change));
        session.on('GuildOfferChanged', offer => this.emit('offer', offer));
        session.on('GuildStatesChanged', ({ members }) =>
            members.forEach(({ accountId, state }) => this.emit('memberState', accountId, state)));
        session.on('GuildTransferEnded', ended => ended.code === 'NONE' ?
            this.#transferOf(ended).resolve() : this.#transferOf(ended).reject(new Refusal(ended.code)));
        session.on('userGone', refusal => {
            this.membership = undefined;
            this.#transfers.forEach(transfer => transfer.reject(withUnknownOutcome(refusal)));
        });
    }

    /** Returns the id of the new guild. */
    async create(name: string, admission: GuildAdmission = 'BY_APPLICATION'): Promise<string> {
        return (await this.#session.request('NameGuild', { name, admission })).guildId;
    }

    async rename(name: string): Promise<void> {
        await this.#session.request('NameGuild', { guildId: this.#id, name });
    }

    async describe(description: string, admission: GuildAdmission): Promise<void> {
        await this.#session.request('DescribeGuild', { guildId: this.#id, description, admission });
    }

    async defineRank(rank: number, name: string, granted: GuildPermission[]): Promise<void> {
        const permissions = granted.map(permission => ({ permission }));
        await this.#session.request('DefineGuildRank', { guildId: this.#id, rank, name, permissions });
    }

    removeRank(rank: number): Promise<void> {
        return this.#change('REMOVE_RANK', { rank });
    }

    setRank(accountId: string, rank: number): Promise<void> {
        return this.#change('SET_RANK', { accountId, rank });
    }

    kick(accountId: string, reason = ''): Promise<void> {
        return this.#change('KICK', { accountId, reason });
    }

    invite(accountId: string): Promise<void> {
        return this.#change('INVITE', { accountId });
    }

    withdrawInvitation(accountId: string): Promise<void> {
        return this.#change('WITHDRAW_INVITATION', { accountId });
    }

    answerInvitation(guildId: string, isAccepted: boolean): Promise<void> {
        return this.#change(isAccepted ? 'ACCEPT_INVITATION' : 'DECLINE_INVITATION', { guildId });
    }

    /** Joins an open guild at once. */
    apply(guildId: string): Promise<void> {
        return this.#change('APPLY', { guildId });
    }

    withdrawApplication(guildId: string): Promise<void> {
        return this.#change('WITHDRAW_APPLICATION', { guildId });
    }

    answerApplication(accountId: string, isAccepted: boolean): Promise<void> {
        return this.#change(isAccepted ? 'ACCEPT_APPLICATION' : 'REJECT_APPLICATION', { accountId });
    }

    passLead(accountId: string): Promise<void> {
        return this.#change('PASS_LEAD', { accountId });
    }

    leave(): Promise<void> {
        return this.#change('LEAVE', {});
    }

    disband(): Promise<void> {
        return this.#change('DISBAND', {});
    }

    deposit(asset: string, amount: number): Promise<void> {
        return this.#transfer('DEPOSIT', asset, amount);
    }

    withdraw(asset: string, amount: number): Promise<void> {
        return this.#transfer('WITHDRAW', asset, amount);
    }

    /** Lists guilds by the beginning of their names. */
    async search(beginning: string, cursor = '0 0'): Promise<Page<ListedGuild>> {
        const [afterKey, afterGuildId] = cursor.split(' ');
        const prefix = textOf(bytesOf(fold(beginning)).subarray(0, PREFIX_BYTES_MAX)).replace(/\uFFFD$/, '');
        const page = await this.#session.request(
            'FindGuilds', { prefix, afterKey, afterGuildId, guildsMax: PAGE_ITEMS });
        const next = page.afterGuildId === '0' ? undefined : `${page.afterKey} ${page.afterGuildId}`;
        return { items: page.guilds, next };
    }

    async roster(guildId?: string, cursor = '0'): Promise<Roster> {
        const page = await this.#session.request('FindGuildRoster',
            { guildId: guildId ?? this.#id, afterNumber: Number(cursor), membersMax: PAGE_ITEMS });
        const ranks = page.ranks.map(({ name, permissions }) => ({ name, permissions: permissionsOf(permissions) }));
        return { ...page, ranks, next: page.afterNumber ? String(page.afterNumber) : undefined };
    }

    /** Returns the open invitations or applications of the account, or those of its guild. */
    async offers(kind: 'INVITE' | 'APPLY', of: 'account' | 'guild'): Promise<GuildOffer[]> {
        const guildId = of === 'guild' ? this.#id : '0';
        return (await this.#session.request('FindGuildOffers', { guildId, kind })).offers;
    }

    /** Returns the changes of the guild, newest first. */
    async audit(cursor = '0'): Promise<Page<GuildChange>> {
        const page = await this.#session.request('ReadGuildAudit', { guildId: this.#id, beforeNumber: Number(cursor) });
        const items = page.entries.map(({ storedMs, change }) => {
            const decoded = decode(change) as Message<'GuildChanged'>;
            return { ...decoded, timeMs: decoded.timeMs || storedMs };
        });
        return { items, next: page.beforeNumber ? String(page.beforeNumber) : undefined };
    }

    async balances(): Promise<Map<string, number>> {
        return balancesOf(await this.#session.request('ReadGuildBalances', { guildId: this.#id }));
    }

    read(name: string): Promise<StoredDocument | undefined> {
        return readDocument(() => this.#session.request('ReadGuildDocument', { guildId: this.#id, name }));
    }

    documents(): Promise<ListedDocument[]> {
        return listDocuments(afterName =>
            this.#session.request('ListGuildDocuments', { guildId: this.#id, afterName }));
    }

    /** Returns the new version. */
    write(name: string, contents: Bytes, expectedVersion = ANY_VERSION): Promise<number> {
        return this.#store({ name, contents, expectedVersion });
    }

    async delete(name: string, expectedVersion = ANY_VERSION): Promise<void> {
        await this.#store({ name, isDeleted: true, expectedVersion });
    }

    get #id(): string {
        if (!this.membership) {
            throw new Refusal('GUILD_REQUIRED');
        }
        return this.membership.guildId;
    }

    async #change(action: GuildAction, values: Values<'ChangeGuild'>): Promise<void> {
        await this.#session.request('ChangeGuild', { ...values, guildId: values.guildId ?? this.#id, action });
    }

    async #store(values: Values<'WriteGuildDocument'>): Promise<number> {
        const document = { ...values, guildId: this.#id };
        return (await this.#session.request('WriteGuildDocument', document)).version;
    }

    async #transfer(action: GuildAction, asset: string, amount: number): Promise<void> {
        const result = this.#transferOf(await this.#session.request(
            'TransferGuildAsset', { guildId: this.#id, action, asset, amount }));
        const timer = setTimeout(() => result.reject(withUnknownOutcome(new Refusal('CALL_TIMED_OUT'))), TRANSFER_MS);
        await result.promise.finally(() => {
            clearTimeout(timer);
            this.#transfers.forEach((it, key) => it === result && this.#transfers.delete(key));
        });
    }

    #transferOf({ guildId, revision }: { guildId: string, revision: number }): Deferred<void> {
        const transfer = this.#transfers.get(`${guildId} ${revision}`) ?? new Deferred<void>();
        this.#transfers.set(`${guildId} ${revision}`, transfer);
        return transfer;
    }
}
