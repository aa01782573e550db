// The verbs of the conversations in the client in plain JavaScript: client/conversations/run javascript
import { readFileSync } from 'node:fs';
import { ADDRESS, GAME, kill, report, see, serve, textOf } from './conversation-host.mjs';
import { Player } from '../../src/main/js/player.mjs';
import { Schema } from '../../src/main/js/sbe.mjs';

const schema = new Schema(readFileSync(new URL('../../../codecs/src/main/sbe/muster.xml', import.meta.url), 'utf8'));

/** @param {{ instanceId: bigint }[]} rooms */
const idsOf = rooms => rooms.map(({ instanceId }) => instanceId);

function newVerbs() {
    /** @type {import('../plain/player.js').Player} */
    let player;
    let watch, isOnline, isSeated, isInTransfer;

    /** @param {import('../plain/messages.js').PlainMessage} message */
    function listen({ message, code, reason, instanceId, key, payload, state, userId }) {
        // A page gets no SeatClosed at its end or after a Resync, and reads `seat` instead.
        if (isSeated && (!player.seat || message === 'SeatGranted')) {
            isSeated = false;
            see('seat closed', reason ?? 'USER_GONE');
        }
        switch (message) {
            case 'SeatClosed':
                if (isInTransfer) {
                    see('seat closed', reason);
                }
                return isInTransfer = reason === 'TRANSFERRED';
            case 'Welcome': return setOnline(true);
            case 'Disconnected': return player.state === 'closed' ? see('connection ended', code) :
                code === 'CONNECTIONS_FULL' ? see('connection full') : setOnline(false);
            case 'SeatGranted':
                isSeated = true;
                isInTransfer = false;
                return see('seat taken', instanceId);
            case 'TransferFailed': return see('seat failed', code, userId);
            case 'Output': return see('seat output', textOf(payload));
            case 'State': return see('seat state', key, textOf(payload));
            case 'TicketStatus': return state === 'REFUSED' || see('ticket', state);
            case 'TicketEnded': return see('ticket ended', code);
        }
    }

    /** A page learns of each attempt and of each Welcome, while a conversation has only the changes. */
    function setOnline(isNow) {
        if (isOnline !== isNow) {
            see('connection', isNow ? 'online' : 'lost');
        }
        isOnline = isNow;
    }

    function logIn(who, deviceSecret) {
        isOnline = isSeated = false;
        player = new Player(schema, ADDRESS, who, listen, deviceSecret);
    }

    async function findAfter(afterInstanceId) {
        const { rooms, hasMore } = await player.rooms.find(GAME, { afterInstanceId });
        return hasMore ? [...rooms, ...await findAfter(rooms.at(-1).instanceId)] : rooms;
    }

    return {
        visitor: name => logIn(name),
        account: name => logIn(name, new TextEncoder().encode('password')),
        restart() {
            kill();
            logIn(JSON.parse(JSON.stringify(player.identity)));
        },
        logout: () => player.logout(),
        join: id => report('join', player.rooms.join(BigInt(id))),
        joinOrCreate: () => report('joinOrCreate', player.rooms.joinOrCreate(GAME)),
        leave: () => report('leave', player.leave()),
        input: text => player.input(text),
        find: () => report('find', findAfter(0n), idsOf),
        watch() {
            watch = player.rooms.watch(GAME, {}, rooms => see('watch ok', idsOf(rooms)));
            watch.ended.catch(({ code }) => see('watch refused', code));
        },
        unwatch: () => watch.stop(),
        ticket: queue => player.tickets.submit(queue),
        cancel: () => player.tickets.cancel(),
        accept: () => player.tickets.answer(true)
    };
}

await serve(newVerbs, ['nearer', 'nearest']);
