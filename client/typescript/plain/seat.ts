import type { Seat } from '../src/seat.js';

export type PlainSeat = ReturnType<typeof viewOf>;

/** Returns a seat as a page sees it. The numbers and the unacknowledged inputs follow those of the SDK. */
export function viewOf(seat: Seat) {
    const { gameType, index, seatsMax, isSpectator } = seat;
    const instanceId = BigInt(seat.instanceId);
    return {
        instanceId, gameType, seat: index, seatsMax, isSpectator,
        get code() { return seat.code; },
        get inputSeq() { return BigInt(seat.inputSeq); },
        get outputSeq() { return BigInt(seat.outputSeq); },
        get ackedStateSeq() { return BigInt(seat.stateSeq); },
        get inputs() {
            return seat.inputs.map(({ inputSeq, note }) => ({ instanceId, inputSeq: BigInt(inputSeq), payload: note }));
        }
    };
}
