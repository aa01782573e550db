// The moves of Herd.java with the state sync of Colyseus: the serializer of its rooms, without a network.
// The arguments are the number of entities and of seconds. EntitiesBenchmark.java reads the output.
import { writeSync } from 'node:fs';
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { ClientState, SchemaSerializer } from '@colyseus/core';
import { Decoder, Encoder, StateView, schema, t } from '@colyseus/schema';

const SEATS = 100;
const CELL_WIDTH = 100;
const AREA_PER_MOB = CELL_WIDTH * CELL_WIDTH / 10;
const TICKS_PER_MOVE = 10;
const STEP_MAX = 8;
const CHECKED_TICKS = 200;

// The patches of all views of a tick share this buffer.
Encoder.BUFFER_SIZE = 1024 * 1024;

const Mob = schema({ x: t.uint16(), y: t.uint16(), health: t.uint8() }, 'Mob');
const Pasture = schema({ mobs: t.map(Mob).view() }, 'Pasture');

// A view changes only when a mob or a point of view enters another cell.
class Herd {
    state = new Pasture();
    serializer = new SchemaSerializer();
    mobs = [];
    clients = [];
    tickCount = 0;
    sentBytes = 0;

    constructor(count, isDecoded) {
        this.width = Math.floor(Math.sqrt(count * AREA_PER_MOB));
        // An empty border gives each cell of the pasture eight neighbours.
        this.columns = Math.ceil(this.width / CELL_WIDTH) + 2;
        this.cells = Array.from({ length: this.columns ** 2 }, () => ({ mobs: new Set(), views: new Set() }));
        this.cells.forEach((cell, index) => cell.near = [-this.columns, 0, this.columns]
            .flatMap((row) => [-1, 0, 1].map((column) => this.cells[index + row + column])));
        this.serializer.reset(this.state);
        for (let id = 0; id < count; id++) {
            const [x, y] = [random(0, 2 * id) % this.width, random(0, 2 * id + 1) % this.width];
            const mob = new Mob({ x, y, health: 100 });
            this.state.mobs.set(String(id), mob);
            this.mobs.push(mob);
            this.cellOf(mob).mobs.add(mob);
        }
        this.serializer.applyPatches(this.clients);
        for (let seat = 0; seat < SEATS; seat++) {
            this.join(seat, isDecoded ? new Decoder(new Pasture()) : null);
        }
    }

    join(seat, decoder) {
        const raw = (message) => {
            this.sentBytes += message.length;
            decoder?.decode(message, { offset: 1 });
        };
        const client = { state: ClientState.JOINED, view: new StateView(), decoder, raw };
        this.look(client.view, [], this.cellOf(this.mobs[seat]).near);
        this.clients.push(client);
        raw(this.serializer.getFullState(client));
    }

    tick() {
        const tick = ++this.tickCount;
        for (let id = tick % TICKS_PER_MOVE; id < this.mobs.length; id += TICKS_PER_MOVE) {
            const mob = this.mobs[id];
            const from = this.cellOf(mob);
            mob.x = step(mob.x, random(tick, 2 * id), this.width);
            mob.y = step(mob.y, random(tick, 2 * id + 1), this.width);
            const to = this.cellOf(mob);
            if (to !== from) {
                this.cross(mob, from, to);
                if (id < SEATS) this.look(this.clients[id].view, from.near, to.near);
            }
        }
        this.serializer.applyPatches(this.clients);
    }

    cellOf({ x, y }) {
        return this.cells[(Math.floor(y / CELL_WIDTH) + 1) * this.columns + Math.floor(x / CELL_WIDTH) + 1];
    }

    cross(mob, from, to) {
        from.mobs.delete(mob);
        to.mobs.add(mob);
        for (const view of from.views) if (!to.views.has(view)) view.remove(mob);
        for (const view of to.views) if (!from.views.has(view)) view.add(mob);
    }

    look(view, oldCells, newCells) {
        for (const cell of oldCells) {
            if (newCells.includes(cell)) continue;
            cell.views.delete(view);
            for (const mob of cell.mobs) view.remove(mob);
        }
        for (const cell of newCells) {
            if (oldCells.includes(cell)) continue;
            cell.views.add(view);
            for (const mob of cell.mobs) view.add(mob);
        }
    }

    // The allocated bytes are the growth of the heap and the bytes that its collections have freed.
    playOneSecond() {
        const endMs = performance.now() + 1000;
        const { tickCount, sentBytes } = this;
        const profiler = new GCProfiler();
        profiler.start();
        const firstHeap = getHeapStatistics().used_heap_size;
        const firstUsage = process.cpuUsage();
        do this.tick(); while (performance.now() < endMs);
        const { user, system } = process.cpuUsage(firstUsage);
        let allocated = getHeapStatistics().used_heap_size - firstHeap;
        for (const { beforeGC, afterGC } of profiler.stop().statistics) {
            allocated += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
        }
        return [this.tickCount - tickCount, user + system, allocated, this.sentBytes - sentBytes];
    }

    checkViews() {
        while (this.tickCount < CHECKED_TICKS) this.tick();
        let seen = 0;
        let checksum = 0;
        this.clients.forEach(({ decoder }, seat) => decoder.state.mobs.forEach(({ x, y, health }, id) => {
            seen++;
            checksum += (seat + 1) * (Number(id) + 1) * (x + 3 * y + health);
        }));
        return [seen, checksum];
    }
}

function step(from, random, width) {
    const step = ((random & 2) - 1) * (1 + (random >> 2) % STEP_MAX);
    return from + step < 0 || from + step >= width ? from - step : from + step;
}

function random(tick, index) {
    const first = Math.imul(tick, 0x9E3779B1) + index | 0;
    const second = Math.imul(first ^ first >>> 16, 0x85EBCA6B);
    const third = Math.imul(second ^ second >>> 13, 0xC2B2AE35);
    return (third ^ third >>> 16) >>> 1;
}

// Throws, and so ends the process, when the benchmark has been stopped.
function print(numbers) {
    writeSync(1, numbers.join(' ') + '\n');
}

const [entities, seconds] = process.argv.slice(2).map(Number);
const herd = new Herd(entities, false);
for (let second = 0; second < seconds; second++) print(herd.playOneSecond());
print(new Herd(entities, true).checkViews());
