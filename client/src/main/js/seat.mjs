// A seat in an instance, with the numbers of its inputs, outputs and states. It outlives connections.

import { wordOf } from './keyword.mjs';

const SPECTATOR_SEAT = 254;
const INPUTS_MAX = 256;
/** The game node sends Attached for each input after a gap. Inputs are not sent again within this time. */
const REWIND_MS = 100;

/** @typedef {import('./connection.mjs').Message} Message */

export class Seat
{
    /** The last input. */
    inputSeq = 0n;
    /** The last output. */
    outputSeq = 0n;
    ackedStateSeq = 0n;
    /** @type {{instanceId: bigint, inputSeq: bigint, payload: Uint8Array}[]} the unacknowledged inputs. */
    inputs = [];

    #channel;
    #isNumbered;
    #isOutputSeqKnown = true;
    #isStateSeqKnown = true;
    #sentSeq = 0n;
    #rewoundMs = -Infinity;
    #oldestInput;

    /**
     * @param {import('./player.mjs').Channel} channel
     * @param {Message} grant SeatGranted, or Welcome. A seat from Welcome has a past, so Attached gives its numbers.
     */
    constructor(channel, grant)
    {
        this.#channel = channel;
        this.#isNumbered = grant.message !== 'Welcome';
        /** @type {bigint} */
        this.instanceId = grant.instanceId;
        /** @type {string} */
        this.gameType = grant.gameType;
        /** @type {number} from 0. */
        this.seat = grant.seat;
        /** @type {number} */
        this.seatsMax = grant.seatsMax;
        this.isSpectator = grant.seat === SPECTATOR_SEAT;
        /** The code of the room, or empty. After a reload it arrives with Attached. */
        this.code = wordOf(grant.code);
    }

    /**
     * @package
     * @param {Uint8Array} payload
     * @returns {boolean} false for a spectator, or if too many inputs are unacknowledged.
     */
    add(payload)
    {
        if (this.isSpectator || this.inputs.length === INPUTS_MAX)
        {
            return false;
        }
        this.inputs.push({ instanceId: this.instanceId, inputSeq: ++this.inputSeq, payload });
        this.flush();
        return true;
    }

    /**
     * Sends the inputs that the present connection has not carried yet.
     *
     * @package
     * @returns {boolean} false if inputs still wait for their numbers.
     */
    flush()
    {
        if (!this.#isNumbered)
        {
            return this.inputs.length === 0;
        }
        const acks = { ackedOutputSeq: this.outputSeq, ...this.#acks() };
        this.inputs.filter(({ inputSeq }) => inputSeq > this.#sentSeq)
            .forEach(input => this.#channel.send('Input', { ...input, ...acks }));
        this.#sentSeq = this.inputSeq;
        return true;
    }

    /** @package */
    onWelcome()
    {
        this.#sentSeq = 0n;
        this.#rewoundMs = -Infinity;
    }

    /**
     * Sends inputs again that have made no progress: a session node drops those above its rate limit.
     *
     * @package
     */
    onTick()
    {
        if (this.inputs.length > 0 && this.inputs[0] === this.#oldestInput)
        {
            this.#rewind();
        }
        this.#oldestInput = this.inputs[0];
    }

    /**
     * Handles and acknowledges Attached, Output or State.
     *
     * @package
     * @param {Message} packet
     * @returns {boolean} false for a repetition, or a packet after a gap, which the game node sends again.
     */
    onPacket(packet)
    {
        const isAttached = packet.message === 'Attached';
        if (!this.#isNumbered)
        {
            if (!isAttached)
            {
                return false;
            }
            this.#continueAfter(packet);
        }
        this.inputs = this.inputs.filter(input => input.inputSeq > packet.ackedInputSeq);
        const isNew = isAttached || (packet.message === 'Output' ? this.#onOutput(packet) : this.#onState(packet));
        this.#channel.send('OutputAck', { instanceId: this.instanceId, outputSeq: this.outputSeq, ...this.#acks() });
        if (isAttached && this.inputs.length > 0 && performance.now() - this.#rewoundMs >= REWIND_MS)
        {
            this.#rewind();
        }
        return isNew;
    }

    /** A node before version 5 sends only the number of the inputs. The first output and state then give theirs. */
    #continueAfter({ ackedInputSeq, ackedOutputSeq, ackedStateSeq, code })
    {
        this.#isNumbered = true;
        this.code = wordOf(code);
        this.inputSeq += ackedInputSeq;
        this.inputs.forEach(input => input.inputSeq += ackedInputSeq);
        this.#isOutputSeqKnown = ackedOutputSeq >= 0n;
        this.#isStateSeqKnown = ackedStateSeq >= 0n;
        this.outputSeq = this.#isOutputSeqKnown ? ackedOutputSeq : 0n;
        this.ackedStateSeq = this.#isStateSeqKnown ? ackedStateSeq : 0n;
    }

    #onOutput({ outputSeq })
    {
        const isNext = outputSeq === this.outputSeq + 1n || !this.#isOutputSeqKnown;
        this.#isOutputSeqKnown = true;
        this.outputSeq = isNext ? outputSeq : this.outputSeq;
        return isNext;
    }

    #onState({ stateSeq, previousStateSeq })
    {
        const isNext =
            stateSeq > this.ackedStateSeq && previousStateSeq <= this.ackedStateSeq || !this.#isStateSeqKnown;
        this.#isStateSeqKnown = true;
        this.ackedStateSeq = isNext ? stateSeq : this.ackedStateSeq;
        return isNext;
    }

    #rewind()
    {
        this.#sentSeq = 0n;
        this.#rewoundMs = performance.now();
        this.flush();
    }

    #acks()
    {
        return { ackedStateSeq: this.ackedStateSeq, eventSeq: this.#channel.eventSeq() };
    }
}
