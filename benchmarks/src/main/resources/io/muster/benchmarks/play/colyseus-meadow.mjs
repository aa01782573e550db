// The game of Meadow.java on Colyseus 0.17 or 0.18, with its state sync. MeadowPatches.java reads the patches.
import { Room } from '@colyseus/core';
import * as schemas from '@colyseus/schema';
import { CELL_WIDTH, Grid, random, step } from './colyseus-grid.mjs';

const { Encoder, StateView, schema, t } = schemas;

const SEATS = 16;
const FIGURES = 200;
const WIDTH = 7 * CELL_WIDTH;
const SPEED = 4;
const TICK_MS = 50;
const DIRECTIONS = [-1, 0, 1];

// The patches of all views of a tick share this buffer.
Encoder.BUFFER_SIZE = 64 * 1024;

// Version 5 of the schemas declares fields with t, which version 4 lacks.
const Figure = schema(
    t ? { x: t.uint16(), y: t.uint16(), moves: t.uint32() } : { x: 'uint16', y: 'uint16', moves: 'uint32' }, 'Figure');
const Field = schema({ figures: t ? t.map(Figure).view() : { map: Figure, view: true } }, 'Field');

export default class Meadow extends Room {
    maxClients = SEATS;
    state = new Field();
    grid = new Grid(WIDTH);
    figures = [];
    tickCount = 0;

    onCreate() {
        for (let id = 0; id < FIGURES; id++) {
            const figure = new Figure({ x: random(0, 2 * id) % WIDTH, y: random(0, 2 * id + 1) % WIDTH, moves: 0 });
            this.state.figures.set(String(id), figure);
            this.figures.push(figure);
            this.grid.add(figure);
        }
        this.onMessage('move', ({ userData: figure, view }, { dx, dy }) => {
            if (!DIRECTIONS.includes(dx) || !DIRECTIONS.includes(dy)) return;
            figure.moves++;
            this.grid.move(figure, clamp(figure.x + SPEED * dx), clamp(figure.y + SPEED * dy), view);
        });
        this.setSimulationInterval(() => this.update(++this.tickCount), TICK_MS);
    }

    onJoin(client, { seat }) {
        client.userData = this.figures[seat];
        client.view = new StateView();
        this.grid.follow(client.view, client.userData);
    }

    update(tick) {
        for (let id = SEATS; id < FIGURES; id++) {
            const figure = this.figures[id];
            this.grid.move(
                figure, step(figure.x, random(tick, 2 * id), WIDTH), step(figure.y, random(tick, 2 * id + 1), WIDTH));
        }
    }
}

function clamp(coordinate) {
    return Math.min(Math.max(coordinate, 0), WIDTH - 1);
}
