// Two players of Connect Four, written with the schema alone: they check in, log in, join one instance and play to the
// end. If a connection is lost, they continue on another session node. The last line of output is the result as JSON.
// The exit status is 0 only if both received the same result.
//
//     node player.mjs <folder of the schemas> <tcp://host:port or ws://host:port of a session node> [ms for each move]
//
// WebSocket needs Node.js 22, or 20 with --experimental-websocket.

import path from 'node:path';
import { readFileSync } from 'node:fs';
import { randomBytes } from 'node:crypto';
import { Connection, ConnectionLost } from './connection.mjs';
import { SessionNodes, pause, pauseAfterFailure, pauseAfterLoss } from '../../../../client/src/main/js/session-nodes.mjs';
import { Schema } from '../../../../client/src/main/js/sbe.mjs';

const [schemas, firstUrl, moveMs = '0'] = process.argv.slice(2);
const muster = new Schema(readFileSync(path.join(schemas, 'muster.xml'), 'utf8'));
const samples = new Schema(readFileSync(path.join(schemas, 'samples.xml'), 'utf8'));

const GAME = 'connect-four';
const COLUMNS = 7;
const ROWS = 6;

/** A player that is logged in, and stays so when its connection is lost. */
class Player
{
    #nodes;
    #url;
    #identity;
    #connection;
    #heartbeat;
    #key;
    #eventSeq = 0n;
    #requestSeq = 0n;
    #queryId = 0n;
    /** The request or query that has no reply yet, as its name and values. */
    #pending = null;
    /** Inputs that the game has not acknowledged. */
    #inputs = [];
    reconnects = 0;
    seat;
    instanceId;

    static async login(name, nodes, url)
    {
        const player = new Player();
        player.#nodes = nodes;
        player.#url = url;
        player.#identity = { clientId: randomBytes(8).readBigInt64LE(), name };
        const welcome = await player.#enter('Login', player.#identity);
        console.log(`${name} is user ${welcome.userId}`);
        return player;
    }

    /** Connects and logs in or resumes. After a failure it tries a random other node. */
    async #enter(name, values)
    {
        for (let failures = 1;; failures++)
        {
            try
            {
                this.#connection = await Connection.open(this.#url, muster);
                this.#connection.send(name, values);
                const welcome = await this.#connection.next('Welcome');
                this.#key = welcome.key;
                this.#heartbeat = setInterval(
                    () => this.#connection.send('PlayerHeartbeat', { clientNs: process.hrtime.bigint() }),
                    welcome.heartbeatMs / 2);
                return welcome;
            }
            catch (error)
            {
                this.#leaveNode(error);
                await pauseAfterFailure(failures);
            }
        }
    }

    /** Chooses another node. Any error but the loss of a connection ends the player. */
    #leaveNode(error)
    {
        if (!(error instanceof ConnectionLost))
        {
            throw error;
        }
        this.#url = this.#nodes.otherThan(this.#url);
    }

    /** Returns the next message of one of these types, over as many connections as it takes. */
    async #next(...names)
    {
        for (;;)
        {
            try
            {
                const message = await this.#connection.next(...names);
                const isRepeated = message.eventSeq !== undefined && message.eventSeq <= this.#eventSeq;
                if (!isRepeated)
                {
                    this.#eventSeq = message.eventSeq ?? this.#eventSeq;
                    return message;
                }
            }
            catch (error)
            {
                await this.#resume(error);
            }
        }
    }

    /** Continues on another connection, and sends the message without a reply again. */
    async #resume(error)
    {
        clearInterval(this.#heartbeat);
        this.#connection.close();
        if (error.code !== 'NONE')
        {
            this.#leaveNode(error);
        }
        await pauseAfterLoss(error.code);
        const welcome = await this.#reenter();
        this.reconnects++;
        console.log(`user ${welcome.userId} continues at ${this.#url}`);
        if (this.#pending !== null && !(this.#pending.values.requestSeq <= welcome.requestSeq))
        {
            this.#connection.send(this.#pending.name, this.#pending.values);
        }
    }

    /** Resumes with the key, or logs in as the same guest if the key is not valid any more. */
    async #reenter()
    {
        try
        {
            return await this.#enter('Resume', { eventSeq: this.#eventSeq, key: this.#key });
        }
        catch (error)
        {
            if (!['KEY_EXPIRED', 'KEY_FORGED'].includes(error.code))
            {
                throw error;
            }
            this.#connection.close();
            return this.#enter('Login', this.#identity);
        }
    }

    async #exchange(name, values, reply)
    {
        this.#pending = { name, values };
        this.#connection.send(name, values);
        const message = await this.#next(reply);
        this.#pending = null;
        return message;
    }

    async create()
    {
        this.#sit(await this.#exchange('Create', { requestSeq: ++this.#requestSeq, gameType: GAME }, 'SeatGranted'));
    }

    /** Searches for instances with a free seat until this one is among them, then joins it. */
    async join(instanceId)
    {
        for (let found = false; !found;)
        {
            const result = await this.#exchange(
                'Find', { queryId: ++this.#queryId, gameType: GAME, instancesMax: 100 }, 'Found');
            found = result.instances.some(instance => instance.instanceId === instanceId);
        }
        this.#sit(await this.#exchange('Join', { requestSeq: ++this.#requestSeq, instanceId }, 'SeatGranted'));
    }

    #sit(granted)
    {
        this.seat = granted.seat;
        this.instanceId = granted.instanceId;
    }

    /** Plays to the end; returns the last board and the reason for the end. */
    async play()
    {
        let outputSeq = 0n;
        let inputSeq = 0n;
        let movesSeen = -1;
        let board = null;
        for (;;)
        {
            const message = await this.#next('Output', 'Attached', 'SeatClosed');
            if (message.message === 'SeatClosed')
            {
                return { board, reason: message.reason, inputs: inputSeq };
            }
            this.#inputs = this.#inputs.filter(input => input.inputSeq > message.ackedInputSeq);
            if (message.message === 'Attached')
            {
                this.#inputs.forEach(input => this.#connection.send('Input', input));
                continue;
            }
            if (message.outputSeq <= outputSeq)
            {
                continue; // The game sends outputs again after a reconnect.
            }
            if (message.outputSeq !== outputSeq + 1n)
            {
                throw new Error(`output ${message.outputSeq} after ${outputSeq}`);
            }
            outputSeq = message.outputSeq;
            board = samples.decode(message.payload);
            if (board.outcome === 'PLAYING' && board.turn === this.seat && board.moves > movesSeen)
            {
                movesSeen = board.moves;
                await pause(Number(moveMs));
                const payload = samples.encode('ConnectFourMove', { column: chooseColumn(board) });
                const input = { instanceId: this.instanceId, inputSeq: ++inputSeq, ackedOutputSeq: outputSeq, payload };
                this.#inputs.push(input);
                this.#connection.send('Input', input);
            }
            else
            {
                this.#connection.send('OutputAck', { instanceId: this.instanceId, outputSeq });
            }
        }
    }

    async logout()
    {
        clearInterval(this.#heartbeat);
        this.#connection.send('Logout', {});
        const closing = await this.#connection.next('Closing');
        if (closing.code !== 'LOGGED_OUT')
        {
            throw new Error(`logged out with ${closing.code}`);
        }
        this.#connection.close();
    }
}

/** Returns a column that is not full. */
function chooseColumn(board)
{
    const discs = board.discsOfSeat0 | board.discsOfSeat1;
    const free = [...Array(COLUMNS).keys()].filter(column => (discs >> BigInt(column * 7 + ROWS - 1) & 1n) === 0n);
    return free[Math.floor(Math.random() * free.length)];
}

/** True if there are four in a row; compares the board with itself, shifted up, right and along both diagonals. */
function hasFour(discs)
{
    return [1n, 7n, 6n, 8n].some(step =>
    {
        const pairs = discs & (discs >> step);
        return (pairs & (pairs >> 2n * step)) !== 0n;
    });
}

/** Returns the result of the last board by the rules of the game. */
function outcomeOf(board)
{
    if (hasFour(board.discsOfSeat0))
    {
        return 'WON_BY_SEAT_0';
    }
    if (hasFour(board.discsOfSeat1))
    {
        return 'WON_BY_SEAT_1';
    }
    return board.moves === COLUMNS * ROWS ? 'DRAWN' : 'PLAYING';
}

async function checkIn()
{
    const connection = await Connection.open(firstUrl, muster);
    connection.send('CheckIn', { sdkVersion: 1 });
    const list = await connection.next('SessionNodes');
    connection.close();
    return new SessionNodes(list, !firstUrl.startsWith('tcp:'));
}

const nodes = await checkIn();
const suffix = randomBytes(3).toString('hex');
const [ada, bob] = await Promise.all(
    [Player.login(`Ada-${suffix}`, nodes, nodes.at(0)), Player.login(`Bob-${suffix}`, nodes, nodes.at(-1))]);
await ada.create();
await bob.join(ada.instanceId);
console.log('both players have a seat');
const [seenByAda, seenByBob] = await Promise.all([ada.play(), bob.play()]);
await Promise.all([ada.logout(), bob.logout()]);

const toText = (_, value) => typeof value === 'bigint' ? `${value}` : value;
const boards = [seenByAda, seenByBob].map(seen => JSON.stringify(seen.board, toText));
const judged = outcomeOf(seenByAda.board);
const isOk = boards[0] === boards[1] && judged === seenByAda.board.outcome &&
    seenByAda.reason === 'INSTANCE_ENDED' && seenByBob.reason === 'INSTANCE_ENDED' &&
    Number(seenByAda.inputs + seenByBob.inputs) === seenByAda.board.moves;
console.log(JSON.stringify({
    ok: isOk,
    sessionNodes: nodes.count,
    reconnects: ada.reconnects + bob.reconnects,
    outcome: seenByAda.board.outcome,
    judged,
    moves: seenByAda.board.moves
}));
process.exit(isOk ? 0 : 1);
