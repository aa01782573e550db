import { randomId } from '../src/login.js';
import { Refusal } from '../src/refusal.js';
import { encodeAttributes, Tickets, type TicketAttributes } from '../src/tickets.js';
import { keywordOf } from './messages.js';
import type { Channel } from './player.js';

/** `party` has all members, the player included. Each submits a ticket with the same list. */
type TicketOptions = Omit<TicketAttributes, 'blocked'> & { blocked?: bigint[], party?: bigint[] };

/** The player's listener receives TicketStatus and MatchFound, and at the end SeatGranted or TicketEnded. */
export class PlainTickets {
    readonly #channel: Channel;
    readonly #tickets: Tickets;
    #ticketId = 0n;

    constructor(channel: Channel) {
        const { session } = channel;
        this.#channel = channel;
        // This listener runs before that of the SDK, which opens the ticket.
        session.on('TicketRestored', ({ ticketId }) => this.isOpen || (this.#ticketId = BigInt(ticketId)));
        this.#tickets = new Tickets(session, channel.versions);
        // A ticket can also end without a message of the master.
        this.#tickets.on('ended', ({ code }) => channel.received()?.message === 'TicketEnded' ||
            channel.emit({ message: 'TicketEnded', eventSeq: 0n, ticketId: this.#ticketId, code }));
    }

    /** The queues of the open ticket; empty if there is none. */
    get queues(): string[] {
        return this.#tickets.queues;
    }

    /** True from `submit`, or from TicketRestored after a reload, until SeatGranted or TicketEnded. */
    get isOpen(): boolean {
        return this.queues.length > 0;
    }

    /** Enters up to four queues, after the first Welcome. Returns the id of the ticket. */
    submit(queues: string | string[], options: TicketOptions = {}): bigint {
        if (this.#channel.session.userId === '0') {
            throw new Refusal('NOT_LOGGED_IN');
        }
        const [names, party, ticketId] = [[queues].flat(), (options.party ?? []).map(String), randomId()];
        const given = Object.entries(options.attributes ?? {}).map(([name, value]) => [name, normalized(value)]);
        const attributes = encodeAttributes(
            { ...options, attributes: Object.fromEntries(given), blocked: options.blocked?.map(String) });
        this.#channel.check('SubmitTicket', { attributes, queues: names.map(it => ({ queue: keywordOf(it) })) });
        void this.#tickets.submit(names, attributes, undefined, party, ticketId);
        return this.#ticketId = BigInt(ticketId);
    }

    /** Ends the ticket. TicketEnded follows, or SeatGranted if a match came first. */
    cancel(): void {
        this.#tickets.cancel();
    }

    /** Answers the match of the last TicketStatus with the state PROPOSED. */
    answer(isAccepted: unknown): void {
        this.#tickets.answer(Boolean(isAccepted));
    }
}

/** A page may give ids in a list, and a BigInt or a boolean for a number. */
function normalized(value: unknown): unknown {
    return typeof value === 'string' ? value : Array.isArray(value) ? value.map(String) :
        typeof value !== 'object' ? Number(value) :
        Object.fromEntries(Object.entries(value as object).map(([name, number]) => [name, Number(number)]));
}
