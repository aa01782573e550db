// A seat in an instance, with the numbers of its inputs, outputs and states. It outlives connections.

import type { Message, Name, Values } from './codec.js';
import { Emitter } from './emitter.js';

const SPECTATOR_SEAT = 254;
const INPUTS_MAX = 256;

/** The game node sends Attached for each input after a gap. Inputs are not sent again within this time. */
const REWIND_MS = 100;

/** A session node drops inputs above its rate limit, so those without progress are sent again. */
const STALL_MS = 1_000;
/** Inputs are sent again below that limit, or each attempt would cause the next gap. */
const RESENT_INPUT_MS = 6;
const RESENT_BURST_MS = 31.5 * RESENT_INPUT_MS; // 32 inputs, however the sum is rounded.

export interface SeatLink {
    readonly eventSeq: number;
    send<N extends Name>(name: N, values: Values<N>): void;
}

/** @param note is kept with the input, for prediction. */
export interface Input {
    inputSeq: number;
    payload: Uint8Array;
    note?: unknown;
}

export class Seat extends Emitter<{
    output: [Message<'Output'>], state: [Message<'State'>], poll: [], closed: [Message<'SeatClosed'>]
}> {
    readonly instanceId: string;
    readonly gameType: string;
    readonly index: number;
    readonly seatsMax: number;
    code: string;

    /** True for a seat in an area, from which the player may wait for a match. */
    readonly keepsTicket: boolean;

    /** The unacknowledged inputs. */
    inputs: Input[] = [];
    inputSeq = 0;
    outputSeq = 0;
    stateSeq = 0;

    /** The shortest time from an acknowledgement to the next OutputAck. */
    ackMs = 100;

    /** True from a Leave on, and after the end. */
    isLeaving = false;

    /** Returns the tick that an OutputAck acknowledges, or 0. */
    reportTick?: () => number;

    readonly #link: SeatLink;
    #isNumbered: boolean;
    #sentSeq = 0;
    #resentSeq = 0;
    #resendMs = 0;
    #isAckDue = false;
    #ackedMs = 0;
    #progressMs = 0;
    #rewoundMs = -Infinity;

    /** A seat from Welcome has a past, so Attached gives its numbers. */
    constructor(link: SeatLink, grant: Message<'SeatGranted' | 'Welcome'>) {
        super();
        this.#link = link;
        this.#isNumbered = grant.message === 'SeatGranted';
        this.instanceId = grant.instanceId;
        this.gameType = grant.gameType;
        this.index = grant.seat;
        this.seatsMax = grant.seatsMax;
        this.keepsTicket = grant.keepsTicket;
        this.code = 'code' in grant ? grant.code : '';
    }

    get isSpectator(): boolean {
        return this.index === SPECTATOR_SEAT;
    }

    add(payload: Uint8Array, note?: unknown): boolean {
        if (this.isSpectator || this.isLeaving || this.inputs.length === INPUTS_MAX) {
            return false;
        }
        this.#progressMs = this.inputs.length === 0 ? performance.now() : this.#progressMs;
        this.inputs.push({ inputSeq: ++this.inputSeq, payload, note });
        this.flush();
        return true;
    }

    /** Sends the inputs that this connection has not carried yet. Returns false if some must wait. */
    flush(): boolean {
        if (!this.#isNumbered) {
            return this.inputs.length === 0;
        }
        for (const { inputSeq, payload } of this.inputs.filter(it => it.inputSeq > this.#sentSeq)) {
            if (inputSeq <= this.#resentSeq) {
                if (this.#resendMs > performance.now()) {
                    return false;
                }
                this.#resendMs = Math.max(this.#resendMs, performance.now() - RESENT_BURST_MS) + RESENT_INPUT_MS;
            }
            this.#sentSeq = inputSeq;
            this.#link.send('Input', { ...this.#acks(), ackedOutputSeq: this.outputSeq, inputSeq, payload });
        }
        this.#sentSeq = this.inputSeq;
        return true;
    }

    onWelcome(): void {
        [this.#sentSeq, this.#resentSeq, this.#rewoundMs] = [0, this.inputSeq, -Infinity];
    }

    poll(): void {
        if (this.inputs.length > 0 && performance.now() - Math.max(this.#progressMs, this.#rewoundMs) > STALL_MS) {
            this.#rewind();
        } else if (this.#sentSeq < this.inputSeq && this.#rewoundMs > -Infinity) {
            this.flush();
        }
        this.emit('poll');
        if (this.#isAckDue && performance.now() - this.#ackedMs >= this.ackMs) {
            const ackedTick = this.reportTick?.();
            this.#link.send('OutputAck', { ...this.#acks(), outputSeq: this.outputSeq, ackedTick });
        }
    }

    /** The game node sends a packet after a gap again. Timers are slow in a hidden tab, so this polls too. */
    onPacket(packet: Message<'Attached' | 'Output' | 'State'>): void {
        if (packet.message === 'Attached' && !this.#isNumbered) {
            this.#continueAfter(packet);
        }
        if (!this.#isNumbered) {
            return;
        }
        const waiting = this.inputs.filter(({ inputSeq }) => inputSeq > packet.ackedInputSeq);
        this.#progressMs = waiting.length < this.inputs.length ? performance.now() : this.#progressMs;
        this.inputs = waiting;
        this.#isAckDue = true;
        if (packet.message === 'Output' && packet.outputSeq === this.outputSeq + 1) {
            this.outputSeq = packet.outputSeq;
            this.emit('output', packet);
        } else if (packet.message === 'State') {
            const isNext = packet.stateSeq > this.stateSeq && packet.previousStateSeq <= this.stateSeq;
            this.stateSeq = isNext ? packet.stateSeq : this.stateSeq;
            this.emit('state', packet);
        } else if (packet.message === 'Attached' && performance.now() - this.#rewoundMs >= REWIND_MS) {
            this.#rewind();
        }
        this.poll();
    }

    #continueAfter({ ackedInputSeq, ackedOutputSeq, ackedStateSeq, code }: Message<'Attached'>): void {
        this.#isNumbered = true;
        this.code = code;
        this.inputSeq += ackedInputSeq;
        this.inputs.forEach(input => input.inputSeq += ackedInputSeq);
        this.outputSeq = ackedOutputSeq;
        this.stateSeq = ackedStateSeq;
    }

    #rewind(): void {
        [this.#sentSeq, this.#resentSeq, this.#rewoundMs] = [0, this.inputSeq, performance.now()];
        this.flush();
    }

    #acks(): { instanceId: string, ackedStateSeq: number, eventSeq: number } {
        this.#isAckDue = false;
        this.#ackedMs = performance.now();
        return { instanceId: this.instanceId, ackedStateSeq: this.stateSeq, eventSeq: this.#link.eventSeq };
    }
}
