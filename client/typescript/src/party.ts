import type { Bytes, Message } from './codec.js';
import { Emitter } from './emitter.js';
import { codeOf, PartyEntries, type AskForSeat, type JoinOptions } from './entries.js';
import type { Messages, PartyAction, PartyChange, RefusalCode } from './generated/protocol.js';
import type { Session } from './session.js';
import { encodeAttributes, type TicketAttributes, type Tickets } from './tickets.js';

export type PartyMember = Messages['PartyMembersNamed']['members'][0] & Messages['PartyChanged']['members'][0];
export type PartyInvitation = Messages['PartyInvitationsChanged']['invitations'][0];

export interface PartyState {
    id: string;
    leaderId: string;
    members: PartyMember[];

    /** The users that have an invitation. */
    invited: string[];
    sizeMax: number;
    needsReady: boolean;

    /** Empty unless the party is open. */
    code: string;

    /** Empty unless the party has a ticket. */
    queues: string[];
    shared: Uint8Array;
}

/** The party of the player. docs/clients/social.md has the rules. */
export class Party extends Emitter<{
    change: [party: PartyState | undefined, cause: { change: PartyChange, userId: string, refusal: RefusalCode }],
    invitations: [invitations: PartyInvitation[]]
}> {
    current?: PartyState;
    invitations: PartyInvitation[] = [];

    /** The leader's requests for seats. */
    readonly rooms: PartyEntries;

    readonly #session: Session;
    #named: Messages['PartyMembersNamed']['members'] = [];
    #attributes = encodeAttributes({});
    #welcomeSeq = 0;
    #ticketId = '0';

    /** @internal */
    constructor(session: Session, ask: AskForSeat, private readonly tickets: Tickets) {
        super();
        this.#session = session;
        this.rooms = new PartyEntries(ask, true);
        session.on('Welcome', ({ eventSeq }) => this.#welcomeSeq = eventSeq);
        session.on('PartyMembersNamed', ({ members }) => this.#named = members);
        session.on('PartyChanged', change => this.#onChanged(change));
        session.on('PartyInvitationsChanged', it => this.emit('invitations', this.invitations = it.invitations));
        session.on('userGone', () => {
            if (this.invitations.length > 0) {
                this.emit('invitations', this.invitations = []);
            }
            if (this.current) {
                this.emit('change', this.current = undefined, { change: 'GONE', userId: '0', refusal: 'NONE' });
            }
        });
    }

    async create(options: { sizeMax?: number, isOpen?: boolean, needsReady?: boolean } = {}): Promise<void> {
        await this.#session.request('CreateParty', options);
    }

    async invite(player: { userId: string } | { accountId: string } | { name: string }): Promise<void> {
        await this.#session.request('InviteToParty', player);
    }

    async accept(partyId: string): Promise<void> {
        await this.#session.request('AnswerPartyInvitation', { partyId, isAccepted: true });
    }

    async decline(partyId: string): Promise<void> {
        await this.#session.request('AnswerPartyInvitation', { partyId, isAccepted: false });
    }

    async joinByCode(code: string): Promise<void> {
        await this.#session.request('JoinParty', { code: codeOf(code) });
    }

    /** Takes an invitation back. */
    withdraw(userId: string): Promise<void> {
        return this.#change('WITHDRAW', userId);
    }

    leave(): Promise<void> {
        return this.#change('LEAVE');
    }

    kick(userId: string): Promise<void> {
        return this.#change('KICK', userId);
    }

    promote(userId: string): Promise<void> {
        return this.#change('PROMOTE', userId);
    }

    setReady(isReady: boolean): Promise<void> {
        return this.#change(isReady ? 'READY' : 'NOT_READY');
    }

    setOpen(isOpen: boolean): Promise<void> {
        return this.#change(isOpen ? 'OPEN' : 'CLOSE');
    }

    /** Sets up to 256 bytes that all members see. */
    async share(shared: Bytes): Promise<void> {
        await this.#session.request('ShareWithParty', { shared });
    }

    /** Sets this member's join data for the rooms of the party, in place of the leader's, until it leaves. */
    async setJoinData(joinData: Bytes): Promise<void> {
        await this.#session.request('SetPartyJoinData', { joinData });
    }

    /** Travels to the leader, or else to another member. The seat arrives by `Client.follow` and the event `room`. */
    async follow(options: JoinOptions = {}): Promise<void> {
        await this.#session.request('FollowParty', options);
    }

    /** Sets what this member brings to the next ticket of the party. */
    prepareTicket(attributes: TicketAttributes): void {
        this.#attributes = encodeAttributes(attributes);
    }

    /** Queues the party. Each member follows the ticket by `client.tickets`, and gets its seat by the event `room`. */
    async submitTicket(...queues: string[]): Promise<void> {
        await this.#session.request('SubmitPartyTicket', { queues: queues.map(queue => ({ queue })) });
    }

    cancelTicket(): Promise<void> {
        return this.#change('CANCEL_TICKET');
    }

    async #change(action: PartyAction, userId?: string): Promise<void> {
        await this.#session.request('ChangeParty', { action, userId });
    }

    /** A state from before the Welcome may be outdated, so it submits no ticket. The present state follows. */
    #onChanged(message: Message<'PartyChanged'>): void {
        const { partyId, leaderId, sizeMax, needsReady, code, shared, ticketId, change, userId, refusal } = message;
        const members = message.members.flatMap(member =>
            this.#named.filter(it => it.userId === member.userId).map(named => ({ ...named, ...member })));
        if (members.length < message.members.length) {
            return;
        }
        const queues = message.queues.map(({ queue }) => queue);
        const invited = message.invited.map(it => it.userId);
        this.current = members.length === 0 ? undefined :
            { id: partyId, leaderId, members, invited, sizeMax, needsReady, code, queues, shared };
        if (this.current && queues.length > 0 && ticketId !== this.#ticketId && message.eventSeq > this.#welcomeSeq) {
            this.#ticketId = ticketId;
            const userIds = members.length > 1 ? members.map(it => it.userId) : [];
            this.tickets.follow(queues, this.#attributes, userIds, ticketId);
        }
        this.emit('change', this.current, { change, userId, refusal });
    }
}
