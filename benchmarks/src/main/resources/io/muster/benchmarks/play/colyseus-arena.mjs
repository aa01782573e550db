// The sample arena on Colyseus, with the layout of ArenaMove and ArenaState and a round that never ends.
import { Room } from '@colyseus/core';

const MESSAGE_TYPE = 1;
const TICK_MS = 50;
const HEADER_BYTES = 8;
const AVATARS_OFFSET = 16;
const AVATAR_BYTES = 17;

export default class Arena extends Room {
    maxClients = 16;
    avatars = [];

    onCreate() {
        this.onMessageBytes(MESSAGE_TYPE, ({ userData: avatar }, move) => {
            avatar.moves++;
            avatar.x += move[HEADER_BYTES] << 24 >> 24;
            avatar.y += move[HEADER_BYTES + 1] << 24 >> 24;
        });
        this.setSimulationInterval(() => this.broadcastBytes(MESSAGE_TYPE, this.encodeState(), {}), TICK_MS);
        this.patchRate = null;
    }

    onJoin(client, { seat }) {
        client.userData = { moves: 0, x: 0, y: 0, seat };
        this.avatars.push(client.userData);
    }

    encodeState() {
        const state = Buffer.alloc(AVATARS_OFFSET + AVATAR_BYTES * this.avatars.length);
        let at = state.writeInt32LE(1, HEADER_BYTES); // ticksLeft
        at = state.writeUInt16LE(AVATAR_BYTES, at);
        at = state.writeUInt16LE(this.avatars.length, at);
        for (const { moves, x, y, seat } of this.avatars) {
            state.writeUInt32LE(moves, at);
            state.writeInt32LE(x, at + 8);
            state.writeInt32LE(y, at + 12);
            at = state.writeUInt8(seat, at + 16);
        }
        return state;
    }
}
