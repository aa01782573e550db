// The town: sends the player's moves, draws the square, and opens the panel of a place that the hero walks to.

import type { Client, Room } from '@muster/client';
import type { Art } from './art.js';
import { drawName } from './chat.js';
import { eachTick, readMove } from './controls.js';
import { button, element, make, render, setText } from './dom.js';
import { drawPortal, sparks } from './effects.js';
import { Figures, smoothed } from './figures.js';
import town, { type Citizen, type Events, type Inputs, type State } from './generated/town.js';
import { distance, MAPS } from './maps.js';
import { Panels, PANELS, type Panel } from './panels.js';
import { leads, showParty } from './party.js';
import { scene } from './scene.js';
import { DUSK } from './scenery.js';
import { walk } from './walk.js';

export type TownRoom = Room<State, Inputs, Events>;

const MAP = MAPS.town;
const REACH = 52;
const PLACES = (Object.keys(PANELS) as Panel[]).map(panel => ({ ...MAP.spots(panel)[0], panel }));

/** Draws the town without its players. */
export function drawSquare(): void {
    const put = (art: Art, spot: string, dx = 0, dy = 0): void => MAP.spots(spot)
        .forEach(({ x, y }) => scene.draw(art, { x: x + dx, y: y + dy + 10 }, { anchorY: 1, z: y + dy }));
    scene.setPlace(MAP, DUSK);
    put('SMITH', 'smith', -20, -4);
    put('anvil', 'smith', 12, 2);
    put('shrine', 'shrine', 0, Math.round(Math.sin(scene.nowMs / 400)));
    put('board', 'ranks');
    put('board', 'auctions');
    scene.draw('fountain', MAP.spots('fountain')[0], { scaleX: 3, anchorY: 0.9 });
    put('lamp', 'lamp');
    MAP.spots('lamp').forEach(({ x, y }) => {
        scene.light({ x, y }, 130 + 3 * Math.sin(scene.nowMs / 200 + x), 0xc07820, 0.85);
        scene.circle('glow', { x, y: y - 12 }, 22, { tint: 0xffe872, alpha: 0.4 });
    });
    scene.light(MAP.spots('shrine')[0], 100, 0x2080a0);
    scene.light(MAP.spots('smith')[0], 100, 0xa06020);
    const [gate] = MAP.spots('gate');
    drawPortal({ x: gate.x, y: gate.y - 44 }, 30, 0xb45cc8);
    for (let i = 0; i < 20; i++) {
        const time = scene.nowMs / 3_000 + 7 * i;
        const firefly = { x: 193 * i % 960 + 30 * Math.sin(time), y: 250 + 71 * i % 270 + 20 * Math.cos(1.3 * time) };
        scene.box(firefly, 2, 2, { tint: 0xffe872, alpha: Math.sin(3 * time) ** 2 });
    }
}

/** Plays in a layer of the town. Returns the function that stops that. */
export function playTown(client: Client, room: TownRoom): () => void {
    const figures = new Figures();
    const panels = new Panels(client, room);
    const predict = (): Citizen | undefined => room.predict<Citizen>(state => state.citizens.get(room.seat),
        { move: (citizen, move) => walk(MAP, citizen, move) });
    let balances = new Map<string, number>();
    let near: Panel | undefined;

    if (predict()?.deepest === 0 && !sessionStorage.getItem('isWelcomed')) {
        sessionStorage.setItem('isWelcomed', 'true');
        panels.open = 'shrine';
    }
    element('places').replaceChildren(...PLACES.map(({ panel }) =>
        button('.' + panel, () => panels.open = panels.open === panel ? undefined : panel, PANELS[panel])));

    scene.onFrame = elapsedMs => {
        const own = predict();
        drawSquare();
        PLACES.forEach(({ x, y, panel }) =>
            scene.label(PANELS[panel], { x, y: y - (panel === 'gate' ? 84 : /ranks|auctions/.test(panel) ? 22 : 52) },
                'sign'));
        room.state.citizens.forEach((citizen, seat) => {
            const isOwn = own !== undefined && seat === room.seat;
            const figure = isOwn ? figures.of(seat).moveTo(own, elapsedMs) :
                figures.of(seat).moveTo(smoothed(room, state => state.citizens.get(seat)));
            figure.drawHero(isOwn ? own : citizen, isOwn);
            drawName(citizen.name, figure, isOwn ? 'own' : 'player');
        });
        if (own) {
            const reached = PLACES.find(place => distance(place, own) < REACH)?.panel;
            if (reached !== near) {
                panels.open = near = reached;
            }
            panels.show(own, balances.get('gold') ?? 0);
            showParty(client, [...room.state.citizens.values()]
                .sort((a, b) => distance(a, own) - distance(b, own)).map(({ name }) => name));
            showStatus(client, own, balances);
        }
    };

    const stops = [
        client.on('configChanged', () => panels.readPrices()),
        client.store.watchBalances(newest => balances = newest),
        room.watch(state => state.citizens, {
            change: (now, _, before) => now.gear !== before.gear && sparks(now, 0xffe872, 24, 40)
        }),
        eachTick(town.ticksPerSecond, () => {
            const move = readMove();
            if (move.dx || move.dy || predict()?.rollWait) {
                room.send('move', move);
            }
        })];
    return () => stops.forEach(stop => stop());
}

function showStatus(client: Client, own: Citizen, balances: Map<string, number>): void {
    const isSearching = client.tickets.queues.length > 0;
    const cancel = (): unknown => client.party.current ? client.party.cancelTicket() : client.tickets.cancel();
    setText('where', DUSK.name + (own.deepest ? ` · deepest victory ${own.deepest}` : ''));
    setText('gold', String(balances.get('gold') ?? 0));
    render('hint', [isSearching, leads(client), balances.get('runs')], () =>
        isSearching ? ['Looking for other heroes … ', leads(client) ? button('', cancel, 'Cancel') : ''] :
        balances.get('runs') ? [] : ['Walk with ', make('kbd', 'W A S D'), '. Visit the smith, then the portal.']);
}
