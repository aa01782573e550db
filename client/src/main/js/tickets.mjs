// The ticket of a player in matchmaking. Each message may be repeated, so the present one is sent every second until it
// has had its effect.

import { keywordOf, wordOf } from './keyword.mjs';
import { Refusal } from './refusal.mjs';

const ATTRIBUTE_BYTES_MAX = 896;
const UUID = /^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})$/i;

/**
 * @typedef {import('./connection.mjs').Message} Message
 *
 * @typedef {object} TicketOptions
 * @property {Record<string, number | string | string[] | Record<string, number>>} [attributes] for the rules of the
 *     queue, and for the game.
 * @property {Record<string, number>} [latencies] milliseconds to each region.
 * @property {bigint[]} [blocked] users that the player must not meet.
 * @property {bigint[]} [party] all members, the player included. Each submits a ticket with the same list.
 * @property {Uint8Array | string} [joinData] up to 256 bytes for the game's joinAttempt.
 */

/** The player's listener receives TicketStatus and MatchFound, and at the end SeatGranted or TicketEnded. */
export class Tickets
{
    #channel;
    /** The values of SubmitTicket, and its progress; or null. */
    #ticket = null;

    /** @param {import('./player.mjs').Channel} channel */
    constructor(channel)
    {
        this.#channel = channel;
    }

    /** @returns {string[]} the queues of the open ticket; empty if there is none. */
    get queues()
    {
        return this.#ticket?.values.queues.map(({ queue }) => wordOf(queue)) ?? [];
    }

    /** True from `submit`, or from TicketRestored after a reload, until SeatGranted or TicketEnded. */
    get isOpen()
    {
        return this.#ticket !== null;
    }

    /**
     * Enters queues, after the first Welcome.
     *
     * @param {string | string[]} queues up to 4.
     * @param {TicketOptions} [options]
     * @returns {bigint} the id of the ticket.
     * @throws {Refusal} TICKET_OPEN or NOT_LOGGED_IN.
     * @throws {RangeError} if an argument is above its limit.
     */
    submit(queues, options = {})
    {
        this.#channel.requireUser();
        if (this.isOpen)
        {
            throw new Refusal('TICKET_OPEN');
        }
        const { schema } = this.#channel;
        const attributes = { attributes: attributesOf(options), joinData: options.joinData };
        schema.checkLimits('TicketAttributes', attributes);
        if (schema.encode('TicketAttributes', attributes).length > ATTRIBUTE_BYTES_MAX)
        {
            attributes.attributes = attributes.attributes.map(packed);
        }
        const values = {
            ticketId: (crypto.getRandomValues(new BigUint64Array(1))[0] >> 12n) + 1n,
            eventSeq: this.#channel.eventSeq(),
            queues: [queues].flat().map(queue => ({ queue: keywordOf(queue) })),
            party: (options.party ?? []).map(userId => ({ userId: BigInt(userId) })),
            attributes: schema.encode('TicketAttributes', attributes)
        };
        schema.checkLimits('SubmitTicket', values);
        this.#open(values);
        return values.ticketId;
    }

    /** Ends the ticket. TicketEnded follows, or SeatGranted if a match came first. */
    cancel()
    {
        if (this.isOpen)
        {
            this.#ticket.isCancelled = true;
            this.#send();
        }
    }

    /**
     * Answers the match of the last TicketStatus with the state PROPOSED.
     *
     * @param {boolean} isAccepted
     */
    answer(isAccepted)
    {
        if (this.#ticket?.proposedMatchId)
        {
            this.#ticket.answer = isAccepted ? 'TRUE' : 'FALSE';
            this.#send();
        }
    }

    /** @package */
    onWelcome()
    {
        if (this.isOpen)
        {
            Object.assign(this.#ticket, { isConfirmed: false, proposedMatchId: 0n, answer: null });
            this.#send();
        }
    }

    /** @package */
    onTick()
    {
        this.#send();
    }

    /**
     * Events were lost, perhaps the end of the ticket too. The reply to the next SubmitTicket shows that.
     *
     * @package
     */
    onResync()
    {
        if (this.isOpen)
        {
            this.#ticket.mayHaveMissedEnd = true;
            this.onWelcome();
        }
    }

    /**
     * Continues the ticket of an earlier start.
     *
     * @package
     * @param {Message} restored
     * @returns {boolean} false if the player has a ticket of its own.
     */
    restore(restored)
    {
        if (this.isOpen)
        {
            return false;
        }
        this.#open({ ...restored });
        return true;
    }

    /**
     * @package
     * @param {Message} status
     */
    onStatus({ ticketId, state, code, createdMs, proof, matchId, ticketEpoch = 0n })
    {
        const ticket = this.#ticket;
        if (ticketId !== ticket?.values.ticketId)
        {
            return;
        }
        if (state !== 'REFUSED')
        {
            const proposedMatchId = state === 'PROPOSED' ? matchId : 0n;
            const answer = proposedMatchId === ticket.proposedMatchId ? ticket.answer : null;
            Object.assign(ticket, { isConfirmed: true, mayHaveMissedEnd: false, proposedMatchId, answer });
            Object.assign(ticket.values, { createdMs, proof });
        }
        else if (code === 'TICKET_STALE' && ticket.mayHaveMissedEnd && ticketEpoch <= this.#channel.eventSeq())
        {
            this.end(code);
        }
    }

    /**
     * Closes a ticket that was created before a SeatGranted or TicketEnded, whatever its id.
     *
     * @package
     * @param {{eventSeq: bigint}} event
     */
    onOutcome({ eventSeq })
    {
        this.#ticket = eventSeq > this.#ticket?.values.eventSeq ? null : this.#ticket;
    }

    /**
     * Ends the ticket, for which the master sends no TicketEnded.
     *
     * @package
     * @param {string} code
     */
    end(code)
    {
        if (this.isOpen)
        {
            const { ticketId } = this.#ticket.values;
            this.#ticket = null;
            this.#channel.emit({ message: 'TicketEnded', eventSeq: 0n, ticketId, code });
        }
    }

    #open(values)
    {
        this.#ticket = { values, isCancelled: false, mayHaveMissedEnd: false };
        this.onWelcome();
    }

    #send()
    {
        const ticket = this.#ticket;
        if (ticket?.isCancelled)
        {
            this.#channel.send('CancelTicket', ticket.values);
        }
        else if (ticket && !ticket.isConfirmed)
        {
            this.#channel.send('SubmitTicket', ticket.values);
        }
        else if (ticket?.answer)
        {
            this.#channel.send('AnswerMatch', { matchId: ticket.proposedMatchId, isAccepted: ticket.answer });
        }
    }
}

function attributesOf({ attributes = {}, latencies = {}, blocked = [] })
{
    const unnamed = [
        { kind: 'LATENCIES', values: numbersOf(latencies) },
        { kind: 'BLOCKED_PLAYERS', values: blocked.map(userId => ({ text: String(userId) })) }];
    return [...Object.entries(attributes).map(([name, value]) => ({ name, ...typed(value) })),
        ...unnamed.filter(({ values }) => values.length > 0)];
}

/** Packs the UUIDs of a list, as PACKED_STRING_LIST in the schema describes. */
function packed(attribute)
{
    const isList = attribute.kind === 'STRING_LIST';
    if (!isList && attribute.kind !== 'BLOCKED_PLAYERS' || !attribute.values.some(({ text }) => markOf(text)))
    {
        return attribute;
    }
    const texts = [];
    for (const { text } of attribute.values)
    {
        const mark = markOf(text);
        if (!mark || texts.at(-1)?.[0] !== mark)
        {
            texts.push(mark ? [mark] : text);
        }
        if (mark)
        {
            texts.at(-1).push(...text.match(/\w\w/g).map(pair => parseInt(pair, 16)));
        }
    }
    const values = texts.map(text => ({ text: Array.isArray(text) ? Uint8Array.from(text) : text }));
    return { ...attribute, kind: isList ? 'PACKED_STRING_LIST' : attribute.kind, values };
}

/** Returns 0 for a text that would not be restored exactly. */
function markOf(text)
{
    const isLower = text === text.toLowerCase();
    const isUuid = UUID.test(text) && (isLower || text === text.toUpperCase());
    return isUuid ? 0xF8 + (isLower ? 0 : 1) + (text.includes('-') ? 0 : 2) : 0;
}

function typed(value)
{
    if (typeof value === 'string')
    {
        return { kind: 'STRING', values: [{ text: value }] };
    }
    if (Array.isArray(value))
    {
        return { kind: 'STRING_LIST', values: value.map(text => ({ text: String(text) })) };
    }
    return typeof value === 'object' ? { kind: 'STRING_NUMBER_MAP', values: numbersOf(value) } :
        { kind: 'NUMBER', values: [{ number: value }] };
}

function numbersOf(map)
{
    return Object.entries(map).map(([text, number]) => ({ text, number }));
}
