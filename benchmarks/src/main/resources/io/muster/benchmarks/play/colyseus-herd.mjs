// The moves of Herd.java with the state sync of Colyseus: the serializer of its rooms, without a network.
// The arguments are the number of entities and of seconds. EntitiesBenchmark.java reads the output.
import { writeSync } from 'node:fs';
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { ClientState, SchemaSerializer } from '@colyseus/core';
import { Decoder, Encoder, StateView, schema, t } from '@colyseus/schema';
import { CELL_WIDTH, Grid, random, step } from './colyseus-grid.mjs';

const SEATS = 100;
const AREA_PER_MOB = CELL_WIDTH * CELL_WIDTH / 10;
const TICKS_PER_MOVE = 10;
const CHECKED_TICKS = 200;

// The patches of all views of a tick share this buffer.
Encoder.BUFFER_SIZE = 1024 * 1024;

const Mob = schema({ x: t.uint16(), y: t.uint16(), health: t.uint8() }, 'Mob');
const Pasture = schema({ mobs: t.map(Mob).view() }, 'Pasture');

class Herd {
    state = new Pasture();
    serializer = new SchemaSerializer();
    mobs = [];
    clients = [];
    tickCount = 0;
    sentBytes = 0;

    constructor(count, isDecoded) {
        this.width = Math.floor(Math.sqrt(count * AREA_PER_MOB));
        this.grid = new Grid(this.width);
        this.serializer.reset(this.state);
        for (let id = 0; id < count; id++) {
            const [x, y] = [random(0, 2 * id) % this.width, random(0, 2 * id + 1) % this.width];
            const mob = new Mob({ x, y, health: 100 });
            this.state.mobs.set(String(id), mob);
            this.mobs.push(mob);
            this.grid.add(mob);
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
        this.grid.follow(client.view, this.mobs[seat]);
        this.clients.push(client);
        raw(this.serializer.getFullState(client));
    }

    tick() {
        const tick = ++this.tickCount;
        for (let id = tick % TICKS_PER_MOVE; id < this.mobs.length; id += TICKS_PER_MOVE) {
            const mob = this.mobs[id];
            this.grid.move(mob, step(mob.x, random(tick, 2 * id), this.width),
                step(mob.y, random(tick, 2 * id + 1), this.width), id < SEATS ? this.clients[id].view : null);
        }
        this.serializer.applyPatches(this.clients);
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

// Throws, and so ends the process, when the benchmark has been stopped.
function print(numbers) {
    writeSync(1, numbers.join(' ') + '\n');
}

const [entities, seconds] = process.argv.slice(2).map(Number);
const herd = new Herd(entities, false);
for (let second = 0; second < seconds; second++) print(herd.playOneSecond());
print(new Herd(entities, true).checkViews());
