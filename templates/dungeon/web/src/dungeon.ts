// The dungeon: sends what the player holds down, and draws the fight.

import type { Client, Room } from '@muster/client';
import { drawName } from './chat.js';
import { eachTick, isDown, pointer, readMove } from './controls.js';
import { drawPortal, number, sparks, wave } from './effects.js';
import { Figures, smoothed, type Figure } from './figures.js';
import dungeon, { type Events, type Hero, type Inputs, type Monster, type State } from './generated/dungeon.js';
import { Hud } from './hud.js';
import { distance, MAPS, type Point } from './maps.js';
import { scene } from './scene.js';
import { DEPTHS } from './scenery.js';
import { play } from './sound.js';
import { walk } from './walk.js';

export type DungeonRoom = Room<State, Inputs, Events>;

// As in Run.java and Fight.java.
const [BLAST_RADIUS, REVIVAL_TICKS, SWORD_REACH] = [56, 40, 62];

const GLOWS = { ARROW: 0xc6d0e0, FIREBALL: 0xf77a2a, LIGHT: 0xffe872, BONE: 0xe8434b, CURSE: 0xe8438b };
const BLOOD = { SLIME: 0x72cf56, BAT: 0xb45cc8, ARCHER: 0xefdcb4, BRUTE: 0xe8434b, LICH: 0x6cecf5 };

/** Plays in a dungeon. Returns the function that stops that. */
export function playDungeon(client: Client, room: DungeonRoom): () => void {
    const [heroes, monsters] = [new Figures(), new Figures()];
    const hud = new Hud(room);
    const predict = (): Hero | undefined => room.predict<Hero>(state => state.heroes.get(room.seat),
        { act: (hero, move) => hero.hp > 0 ? walk(MAPS[room.state.room], hero, move) : hero });
    let aim = 270;
    let aimsByKeys = false;

    scene.onFrame = elapsedMs => {
        const { state } = room;
        const own = predict();
        scene.setPlace(MAPS[state.room], DEPTHS[(Math.max(1, state.depth) - 1) % DEPTHS.length]);
        drawThings(room);
        state.monsters.forEach((monster, id) =>
            drawMonster(monster, monsters.of(id).moveTo(smoothed(room, it => it.monsters.get(id))), room.tick));
        state.heroes.forEach((hero, seat) => own && seat === room.seat ?
            drawHero({ ...own, aim }, heroes.of(seat).moveTo(own, elapsedMs), true) :
            drawHero(hero, heroes.of(seat).moveTo(smoothed(room, it => it.heroes.get(seat))), false));
        hud.show(own);
    };

    const stops = [
        eachTick(dungeon.ticksPerSecond, () => {
            const own = predict();
            if (!own || client.state !== 'online') {
                return;
            }
            // The keys J and K aim at the nearest monster, for a player without a mouse.
            aimsByKeys = isDown('KeyJ', 'KeyK') || aimsByKeys && !isDown('Mouse0', 'Mouse2');
            const target = !aimsByKeys ? pointer :
                [...room.state.monsters.values()].sort((a, b) => distance(a, own) - distance(b, own))[0];
            if (target) {
                aim = (Math.round(Math.atan2(target.y - own.y, target.x - own.x) * 180 / Math.PI) + 360) % 360;
            }
            const move = readMove();
            const [isAttacking, isCasting] = [isDown('Mouse0', 'KeyJ'), isDown('Mouse2', 'KeyE', 'KeyK')];
            if (own.hp > 0 && (move.dx || move.dy || own.rollWait || isAttacking || isCasting)) {
                room.send('act', { ...move, aim, isAttacking, isCasting });
            }
            [0, 1, 2].filter(choice => own.offer.length > 0 && isDown(`Digit${choice + 1}`))
                .forEach(choice => room.send('pick', { choice }));
        }),
        room.watch(state => state.monsters, {
            change: (now, id, before) => now.hp < before.hp && monsters.of(id).flash(),
            remove: (monster, id) => {
                const size = monster.kind === 'LICH' ? 5 : 1;
                sparks(monster, BLOOD[monster.kind], 12 * size, 34 * size);
                monsters.delete(id);
            }
        }),
        room.watch(state => state.heroes, {
            change: (now, seat, before) => {
                if (now.hp < before.hp) {
                    heroes.of(seat).flash();
                    if (seat === room.seat) {
                        scene.shake(6);
                        play('hurt');
                    }
                }
            }
        }),
        room.on('Effect', effect => show(effect, room, heroes))];
    return () => stops.forEach(stop => stop());
}

function drawThings(room: DungeonRoom): void {
    const { state } = room;
    state.blasts.forEach(blast => {
        const part = Math.max(0, 1 - (blast.tick - room.tick) / dungeon.ticksPerSecond);
        scene.circle('ring', blast, BLAST_RADIUS, { tint: 0xe8434b });
        scene.circle('disc', blast, BLAST_RADIUS * part, { tint: 0xe8434b, alpha: 0.45, isOnFloor: true });
    });
    state.drops.forEach(({ gold }, id) => {
        const { x, y } = smoothed(room, it => it.drops.get(id));
        const time = scene.nowMs / 200 + id;
        scene.shine(gold ? 'coin' : 'heart', { x, y: y + 2 * Math.sin(time) },
            { scaleX: gold ? 0.6 + 1.2 * Math.abs(Math.cos(time)) : 2, scaleY: gold ? 1.8 : 2 });
    });
    state.shots.forEach(({ missile, aim }, id) => {
        // A shot is drawn from the moment at which the shown state has it.
        const [x, y] = (['x', 'y'] as const).map(axis => room.smooth(it => it.shots.get(id)?.[axis]));
        if (x !== undefined && y !== undefined) {
            const rotation = missile === 'BONE' ? scene.nowMs / 50 : aim * Math.PI / 180;
            scene.shine(missile, { x, y }, { rotation, scaleX: missile === 'CURSE' ? 2.6 : 2 });
            if (missile !== 'ARROW') {
                scene.circle('glow', { x, y }, 18, { tint: GLOWS[missile], alpha: 0.45 });
                scene.light({ x, y }, 60, GLOWS[missile], 0.6);
            }
        }
    });
    if (state.phase === 'CLEARED') {
        const [{ x, y }] = MAPS[state.room].spots('exit');
        drawPortal({ x, y }, 22, 0x6cecf5);
        scene.label('Next room', { x, y: y + 52 }, 'sign');
    }
}

function drawMonster(monster: Monster, figure: Figure, tick: number): void {
    const { kind, hp, hpMax, strikeTick, wakeTick } = monster;
    const { x, y } = figure;
    const beat = Math.sin(scene.nowMs / (kind === 'BAT' ? 50 : 160) + x / 40);
    const scale = (kind === 'LICH' ? 3.5 : 2) * (strikeTick ? 1.15 : 1);
    const isArriving = tick < wakeTick && hp === hpMax;
    const squash = kind === 'BAT' ? 0.3 : kind === 'SLIME' ? 0.12 : 0.03;
    figure.drawShadow(kind === 'LICH' ? 30 : kind === 'BRUTE' ? 18 : 12);
    if (isArriving) {
        scene.circle('ring', { x, y: y + 8 }, 14 + (wakeTick - tick), { tint: 0xb45cc8, scaleY: 0.5 });
    }
    scene.light(figure, kind === 'LICH' ? 200 : 56, strikeTick ? 0xff3030 : kind === 'LICH' ? 0x6050c0 : 0x505050);
    scene.draw(kind, { x, y: y + (kind === 'BAT' ? 0 : kind === 'LICH' ? 8 + 3 * beat : 12) }, {
        scaleX: scale * figure.facing, scaleY: scale * (1 + squash * beat), anchorY: 1, z: y, isFlash: figure.isFlash,
        alpha: isArriving ? 0.45 : 1, tint: strikeTick ? 0xff9080 : tick < wakeTick && !isArriving ? 0x70b0ff : 0xffffff
    });
    if (hp < hpMax && kind !== 'LICH') {
        scene.bar({ x, y: y + 17 }, 22, hp / hpMax, 0xe8434b);
    }
}

function drawHero(hero: Hero, figure: Figure, isOwn: boolean): void {
    const below = { x: figure.x, y: figure.y + 21 };
    if (hero.hp > 0) {
        figure.drawHero(hero, isOwn, hero.aim);
        scene.bar(below, 26, hero.hp / hero.hpMax, 0x72cf56);
    } else {
        scene.draw('grave', figure);
        scene.circle('ring', figure, 40 + 3 * Math.sin(scene.nowMs / 150), { tint: 0x6cecf5, alpha: 0.6 });
        scene.bar(below, 26, hero.revival / REVIVAL_TICKS, 0x6cecf5);
    }
    drawName(hero.name, figure, isOwn ? 'own' : hero.isBot ? 'bot' : 'player');
}

function show(effect: Events['Effect'], room: DungeonRoom, heroes: Figures): void {
    const { sight, value } = effect;
    const isAtLich = [...room.state.monsters.values()].some(it => it.kind === 'LICH' && distance(it, effect) < 16);
    const burst = (place: Point, tint: number, sound: 'blast' | 'spell' | 'hit'): void => {
        wave(place, value, tint);
        sparks(place, tint, 14, value);
        play(sound);
    };
    switch (sight) {
    case 'HIT':
    case 'KILL':
        // The numbers of the boss rise from its feet, and leave its face free.
        number(isAtLich ? { x: effect.x, y: effect.y + 44 } : effect, value, sight === 'KILL' ? 0xffe872 : 0xffffff);
        sparks(effect, 0xffffff, 3, 18);
        return play(sight === 'KILL' ? 'kill' : 'hit');
    case 'HURT':
        return number(effect, value, 0xff5560);
    case 'HEAL':
        return number(effect, value, 0x72cf56);
    case 'GOLD':
        sparks(effect, 0xffe872, 4, 14);
        return play('coin');
    case 'SLASH':
        return showSlash(effect, room, heroes);
    case 'BURST':
        return burst(effect, 0xf77a2a, 'hit');
    case 'BLAST':
        scene.shake(4);
        return burst(effect, 0xe8434b, 'blast');
    default:
        return burst(effect, { WHIRL: 0xffffff, FROST: 0x6cecf5, PRAYER: 0xffe872 }[sight], 'spell');
    }
}

/** The arc follows the figure of its knight, who is drawn a little ahead of the state or behind it. */
function showSlash(effect: Events['Effect'], room: DungeonRoom, heroes: Figures): void {
    const [knight] = [...room.state.heroes].filter(([, { role }]) => role === 'KNIGHT')
        .sort(([, a], [, b]) => distance(a, effect) - distance(b, effect));
    if (knight) {
        const reach = SWORD_REACH + 20 * knight[1].boons.filter(boon => boon === 'VOLLEY').length;
        const figure = heroes.of(knight[0]);
        figure.swing();
        scene.animate(170, part => scene.circle('arc', figure, reach,
            { rotation: effect.value * Math.PI / 180 + 0.8 * part - 0.4, alpha: 0.85 * (1 - part * part) }));
    }
}
