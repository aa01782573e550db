import type { Message } from './codec.js';
import { Emitter } from './emitter.js';
import type { FriendAction, FriendRelation, Messages } from './generated/protocol.js';
import type { Session } from './session.js';

/** The ids of accounts. */
export interface FriendList {
    friends: string[];
    incoming: string[];
    outgoing: string[];
    blocked: string[];
}

/** `instanceId` is '0' unless the friend is in a room that the player can join. */
export type Presence = Messages['PresenceChanged'];

function listOf({ relations }: Message<'FriendsListed'>): FriendList {
    const having = (relation: FriendRelation): string[] =>
        relations.filter(it => it.relation === relation).map(({ accountId }) => accountId);
    return {
        friends: having('FRIEND'), incoming: having('INCOMING'),
        outgoing: having('OUTGOING'), blocked: having('BLOCKED')
    };
}

/** The events begin with the first `list`, and outlive connections. docs/clients/social.md has the rules. */
export class Friends extends Emitter<{ change: [list: FriendList], presence: [presence: Presence] }> {
    /** By account, for the friends and the player itself. */
    readonly presences = new Map<string, Presence>();

    readonly #session: Session;
    #known?: string;

    /** @internal */
    constructor(session: Session) {
        super();
        this.#session = session;
        session.on('Welcome', () => this.#known && this.list().catch(() => undefined));
        session.on('FriendsListed', listed => this.#onList(listOf(listed)));
        session.on('PresenceChanged', presence => {
            const isNew = JSON.stringify(presence) !== JSON.stringify(this.presences.get(presence.accountId));
            this.presences.set(presence.accountId, presence);
            if (isNew) {
                this.emit('presence', presence);
            }
        });
    }

    async list(): Promise<FriendList> {
        return listOf(await this.#session.request('ListFriends', {}));
    }

    request(accountId: string): Promise<FriendList> {
        return this.#change('REQUEST', accountId);
    }

    accept(accountId: string): Promise<FriendList> {
        return this.#change('ACCEPT', accountId);
    }

    decline(accountId: string): Promise<FriendList> {
        return this.#change('DECLINE', accountId);
    }

    remove(accountId: string): Promise<FriendList> {
        return this.#change('REMOVE', accountId);
    }

    block(accountId: string): Promise<FriendList> {
        return this.#change('BLOCK', accountId);
    }

    unblock(accountId: string): Promise<FriendList> {
        return this.#change('UNBLOCK', accountId);
    }

    async setStatus(status: 'ONLINE' | 'AWAY' | 'INVISIBLE'): Promise<void> {
        await this.#session.request('SetStatus', { status });
    }

    async #change(action: FriendAction, accountId: string): Promise<FriendList> {
        return listOf(await this.#session.request('ChangeFriend', { action, accountId }));
    }

    #onList(list: FriendList): void {
        [...this.presences.keys()].filter(id => id !== this.#session.login.accountId && !list.friends.includes(id))
            .forEach(id => this.presences.delete(id));
        if (this.#known !== (this.#known = JSON.stringify(list))) {
            this.emit('change', list);
        }
    }
}
