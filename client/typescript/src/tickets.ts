// The ticket of a player in matchmaking. Each message may be repeated, so the present one is sent every second until it
// has had its effect.

import { decode, encode, type Bytes, type Message, type Values } from './codec.js';
import { Emitter } from './emitter.js';
import type { Messages } from './generated/protocol.js';
import { randomId } from './login.js';
import { Deferred, Refusal, type Code } from './refusal.js';
import type { Seat } from './seat.js';
import type { Session } from './session.js';
import { packUuids } from './uuids.js';
import { nameOf, type AnyGame, type Versions } from './versions.js';

const ATTRIBUTE_BYTES_MAX = 896;
const ATTRIBUTES_MAX = 32;

/** Further regions are left out of a ticket. */
const REGIONS_MAX = 8;

/** The offset of the first attribute in TicketAttributes. Their number precedes it, and the join data follows them. */
const ENTRIES_AT = 12;

/** What the rules of a queue, and the game, know of the player. */
export interface TicketAttributes {
    attributes?: Record<string, number | string | string[] | Record<string, number>>;

    /** Milliseconds to each region; by default those that the client has measured. */
    latencies?: Record<string, number>;

    /** The users that the player must not meet. */
    blocked?: string[];
    joinData?: Bytes;
}

export type TicketStatus =
    Pick<Messages['TicketStatus'], 'state' | 'waitedMs' | 'expectedWaitMs' | 'answerWithinMs' | 'code' | 'detail'>;

interface Ticket {
    values: Values<'SubmitTicket'> & { eventSeq: number };
    outcome: Deferred<string>;

    /** Unknown for the ticket of a party, and for a restored one. */
    game?: AnyGame;
    attempts: number;

    /** True while the ticket waits for the check of its game's types. No node has it then. */
    isHeld?: boolean;
    isConfirmed?: boolean;
    isCancelled?: boolean;
    mayHaveMissedEnd?: boolean;
    proposedMatchId?: string;
    answer?: boolean;

    /** The instance of the last MatchFound. */
    matchedId?: string;

    /** Of the refusal that precedes the end. */
    detail?: string;
}

/** Packs UUIDs only if the plain form, which all SDKs send, is too long. */
export function encodeAttributes(given: TicketAttributes): Uint8Array {
    const plain = encodeLists(given, false);
    return plain.length <= ATTRIBUTE_BYTES_MAX ? plain : encodeLists(given, true);
}

function encodeLists({ attributes = {}, latencies = {}, blocked = [], joinData }: TicketAttributes, isPacked: boolean):
    Uint8Array {
    // The codec takes bytes for a text.
    const textsOf = (list: string[]): { text: string }[] =>
        (isPacked ? packUuids(list) as string[] : list).map(text => ({ text }));
    const numbersOf = (map: Record<string, number>): { text: string, number: number }[] =>
        Object.entries(map).map(([text, number]) => ({ text, number }));
    const all: NonNullable<Values<'TicketAttributes'>['attributes']> = Object.entries(attributes).map(([name, value]) =>
        typeof value === 'string' ? { name, kind: 'STRING', values: [{ text: value }] } :
        typeof value === 'number' ? { name, kind: 'NUMBER', values: [{ number: value }] } :
        Array.isArray(value) ? { name, kind: isPacked ? 'PACKED_STRING_LIST' : 'STRING_LIST', values: textsOf(value) } :
        { name, kind: 'STRING_NUMBER_MAP', values: numbersOf(value) });
    all.push({ kind: 'LATENCIES', values: numbersOf(latencies) });
    all.push({ kind: 'BLOCKED_PLAYERS', values: textsOf(blocked) });
    return encode('TicketAttributes', { attributes: all.filter(it => it.name || it.values?.length), joinData });
}

/** Adds as many of the first latencies as fit, unless there are some. Decoding spoils packed UUIDs, so bytes move. */
function withLatencies(bytes: Uint8Array, latencies: [string, number][]): Uint8Array {
    const { attributes } = decode(bytes) as Message<'TicketAttributes'>;
    if (latencies.length === 0 || attributes.length === ATTRIBUTES_MAX ||
        attributes.some(({ kind }) => kind === 'LATENCIES')) {
        return bytes;
    }
    const head = encodeAttributes({ latencies: Object.fromEntries(latencies) }).subarray(0, -2);
    const all = Uint8Array.of(...head, ...bytes.subarray(ENTRIES_AT));
    all[ENTRIES_AT - 2] += attributes.length;
    return all.length <= ATTRIBUTE_BYTES_MAX ? all : withLatencies(bytes, latencies.slice(0, -1));
}

/** The seat of a ticket that `Client.match` has not submitted, as after a reload, arrives by the event `room`. */
export class Tickets extends Emitter<{
    status: [status: TicketStatus],
    found: [match: Pick<Messages['MatchFound'], 'matchId' | 'queue' | 'team' | 'region'>],
    ended: [refusal: Refusal]
}> {
    readonly #session: Session;
    #ticket?: Ticket;

    /** @internal */
    constructor(session: Session, private readonly versions: Versions) {
        super();
        this.#session = session;
        session.on('Welcome', () => this.#restart());
        session.on('second', () => this.#send());
        session.on('Resync', () => this.#ticket && Object.assign(this.#ticket, { mayHaveMissedEnd: true }));
        session.on('TicketRestored', restored => this.#ticket || this.#open(restored));
        session.on('TicketStatus', status => this.#onStatus(status));
        session.on('MatchFound', match => {
            Object.assign(this.#ticket ?? {}, { matchedId: match.instanceId });
            this.emit('found', match);
        });
        session.on('TicketEnded', ended => this.#isAfterTicket(ended.eventSeq) && this.#onEnded(ended));
        session.on('userGone', ({ code, message }) => this.#end(code, message));
        session.on('seat', seat => seat.keepsTicket || this.#isAfterTicket(session.eventSeq) && this.#onSeat(seat));
    }

    /** The queues of the open ticket; empty if there is none. */
    get queues(): string[] {
        return this.#ticket?.values.queues?.map(({ queue }) => queue ?? '') ?? [];
    }

    /** Ends the ticket, unless a match comes first. */
    cancel(): void {
        if (this.#ticket?.isHeld) {
            this.#end('TICKET_CANCELLED', '');
        } else if (this.#ticket) {
            this.#ticket.isCancelled = true;
            this.#send();
        }
    }

    /** Answers the match of the last status with the state PROPOSED. */
    answer(isAccepted: boolean): void {
        if (this.#ticket?.proposedMatchId) {
            this.#ticket.answer = isAccepted;
            this.#send();
        }
    }

    /** Resolves with the instance of the match, when the player has its seat there. @internal */
    submit(queues: string[], attributes: Uint8Array, game?: AnyGame, party: string[] = [], ticketId = randomId()):
        Promise<string> {
        if (this.#session.state === 'closed' || this.#ticket) {
            throw new Refusal(this.#ticket ? 'TICKET_OPEN' : 'NOT_LOGGED_IN');
        }
        const values = {
            ticketId, eventSeq: this.#session.eventSeq,
            attributes: withLatencies(attributes, this.#session.connection.ticketLatencies.slice(0, REGIONS_MAX)),
            queues: queues.map(queue => ({ queue })), party: party.map(userId => ({ userId }))
        };
        encode('SubmitTicket', values);
        return this.#open(values, game);
    }

    /** Submits this player's part of the ticket of its party, in place of an earlier part. @internal */
    follow(queues: string[], attributes: Uint8Array, party: string[], ticketId: string): void {
        if (this.#ticket?.values.ticketId !== ticketId) {
            this.#end('TICKET_CANCELLED', 'The party has submitted another ticket');
            void this.submit(queues, attributes, undefined, party, ticketId);
        }
    }

    #open(values: Ticket['values'], game?: AnyGame): Promise<string> {
        const outcome = new Deferred<string>();
        this.#hold({ values: { ...values }, outcome, game, attempts: 1 }, game ? this.versions.check(game) : undefined);
        return outcome.promise;
    }

    /** Makes a ticket the open one, and sends it after a check. */
    #hold(ticket: Ticket, check?: Promise<void>): void {
        this.#ticket = ticket;
        ticket.isHeld = Boolean(check);
        check?.then(() => this.#ticket === ticket && this.#hold(ticket),
            ({ code, message }: Refusal) => this.#ticket === ticket && this.#end(code, message));
        this.#send();
    }

    /** After a deployment during the wait, a new ticket replaces the ended one if the types still fit. */
    #onEnded({ eventSeq, code, text }: Message<'TicketEnded'>): void {
        const { values: { queues, attributes }, outcome, game, attempts, isCancelled, detail = '' } =
            this.#ticket as Ticket;
        if (code === 'CLIENT_OUTDATED' && game && !isCancelled) {
            const values = { ticketId: randomId(), eventSeq, queues, attributes };
            this.#hold({ values, outcome, game, attempts: attempts + 1 },
                this.versions.recover(game, new Refusal(code, text), attempts));
        } else {
            this.#end(code, text || detail);
        }
    }

    /** The seat ends the ticket, also if it is not that of the match. After a Resync, MatchFound may be lost. */
    #onSeat({ instanceId, gameType }: Seat): void {
        const { outcome, matchedId, mayHaveMissedEnd, game = '' } = this.#ticket as Ticket;
        this.#ticket = undefined;
        if (instanceId === matchedId || mayHaveMissedEnd && gameType === nameOf(game)) {
            outcome.resolve(instanceId);
        } else {
            outcome.reject(new Refusal('ALREADY_SEATED'));
        }
    }

    #restart(): void {
        if (this.#ticket) {
            Object.assign(this.#ticket, { isConfirmed: false, proposedMatchId: undefined, answer: undefined });
            this.#send();
        }
    }

    #isAfterTicket(eventSeq: number): boolean {
        return eventSeq > (this.#ticket?.values.eventSeq ?? Infinity);
    }

    #onStatus(status: Message<'TicketStatus'>): void {
        const { ticketId, state, code, createdMs, proof, matchId, ticketEpoch } = status;
        const ticket = this.#ticket;
        if (!ticket || ticketId !== ticket.values.ticketId) {
            return;
        }
        if (state !== 'REFUSED') {
            const proposedMatchId = state === 'PROPOSED' ? matchId : undefined;
            const answer = proposedMatchId === ticket.proposedMatchId ? ticket.answer : undefined;
            Object.assign(ticket, { isConfirmed: true, mayHaveMissedEnd: false, proposedMatchId, answer });
            Object.assign(ticket.values, { createdMs, proof });
        } else if (code === 'TICKET_STALE' && ticket.mayHaveMissedEnd && ticketEpoch <= this.#session.eventSeq) {
            this.#end(code, '');
        } else {
            ticket.detail = status.detail;
        }
        this.emit('status', status);
    }

    #end(code: Code, sentence: string): void {
        const ticket = this.#ticket;
        if (ticket) {
            const refusal = new Refusal(code, sentence);
            this.#ticket = undefined;
            ticket.outcome.reject(refusal);
            this.emit('ended', refusal);
        }
    }

    #send(): void {
        const ticket = this.#ticket;
        if (ticket?.isCancelled) {
            this.#session.send('CancelTicket', ticket.values);
        } else if (ticket && !ticket.isConfirmed && !ticket.isHeld) {
            this.#session.send('SubmitTicket', ticket.values);
        } else if (ticket?.answer !== undefined) {
            this.#session.send('AnswerMatch', { matchId: ticket.proposedMatchId, isAccepted: ticket.answer });
        }
    }
}
