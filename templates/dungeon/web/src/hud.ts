// The HTML above a fight: the party, the skills, the boss, hints, boons and the loot.

import { paint } from './art.js';
import { button, element, make, render, setText } from './dom.js';
import type { DungeonRoom } from './dungeon.js';
import { BOONS, ROLES } from './figures.js';
import dungeon, { type Events, type Hero } from './generated/dungeon.js';
import { card } from './panels.js';
import { DEPTHS } from './scenery.js';
import { play } from './sound.js';
import { ROLL_WAIT_STEPS } from './walk.js';

const WARNING_S = 30;
const FIRST_HINT = '*Mouse* attacks, *J* attacks the nearest monster. *Space* rolls through danger. *E* is your skill.';

function meter(part: number, text = ''): HTMLElement {
    const made = make('div.meter', make('i'), make('span', text));
    made.style.setProperty('--part', String(part));
    return made;
}

export class Hud {
    #loot?: Events['Looted'];

    /** The game sends nothing while nothing changes, so the page counts the ticks since the last state. */
    #stateMs = performance.now();
    #skill = { from: 0, to: 0 };

    constructor(private readonly room: DungeonRoom) {
        room.on('state', () => this.#stateMs = performance.now());
        room.on('Looted', loot => {
            this.#loot = loot;
            play(room.state.phase === 'WON' ? 'fanfare' : 'blast');
        });
        element('places').replaceChildren(button('', () => this.#leave(), 'Leave'));
    }

    show(own: Hero | undefined): void {
        const { state } = this.room;
        const tick = this.room.tick + (performance.now() - this.#stateMs) * dungeon.ticksPerSecond / 1_000;
        const seconds = Math.max(0, Math.ceil((state.phaseEndTick - tick) / dungeon.ticksPerSecond));
        const depth = Math.max(1, state.depth);
        const heroes = [...state.heroes.values()];
        const lich = [...state.monsters.values()].find(({ kind }) => kind === 'LICH');
        setText('where', `${DEPTHS[(depth - 1) % DEPTHS.length].name} · depth ${depth} · ` +
            (state.roomsPassed < state.rooms ? `room ${state.roomsPassed + 1} of ${state.rooms}` : 'the throne'));
        setText('gold', state.gold + (state.isRich ? ' × 2' : ''));
        render('heroes', heroes.map(({ name, hp, hpMax, isBot }) => [name, hp, hpMax, isBot]), () => heroes.map(hero =>
            make('div.hero', paint(hero.role), make('div',
                make(hero.isBot ? 'small' : 'strong', make('bdi', hero.name), hero.isBot ? ' (bot)' : ''),
                meter(hero.hp / hero.hpMax, hero.hp ? String(hero.hp) : 'down')))));
        render('boss', lich?.hp, () => lich ? [meter(lich.hp / lich.hpMax, 'The Lich')] : []);
        if (own) {
            this.#showSkills(own, tick);
            this.#showPanel(own);
            const hint = this.#hint(own, seconds);
            render('hint', hint, () => hint.split('*').filter(() => hint).map((it, i) => i % 2 ? make('kbd', it) : it));
        }
    }

    #showSkills(own: Hero, tick: number): void {
        this.#skill = own.skillTick === this.#skill.to ? this.#skill : { from: tick, to: own.skillTick };
        const skill = tick >= own.skillTick ? 1 : (tick - this.#skill.from) / (own.skillTick - this.#skill.from);
        const parts = [1 - own.rollWait / ROLL_WAIT_STEPS, Math.floor(20 * skill) / 20];
        render('skills', [parts, own.boons], () => [
            make('div.boons',
                ...own.boons.map(boon => Object.assign(paint(BOONS[boon].art), { title: BOONS[boon].text }))),
            meter(parts[0], 'Space: Roll'), meter(parts[1], 'E: ' + ROLES[own.role].skill)]);
    }

    #showPanel({ offer }: Hero): void {
        const { phase } = this.room.state;
        const loot = this.#loot;
        render('offer', [offer, this.#isOver()], () => this.#isOver() ? [] : offer.map((boon, choice) =>
            card('', () => this.room.send('pick', { choice }), BOONS[boon].art, `${choice + 1}. ${BOONS[boon].title}`,
                BOONS[boon].text)));
        render('panel', [phase, loot], () => !this.#isOver() ? [] : [
            make('h1', phase === 'WON' ? 'Victory!' : 'The party has fallen'),
            make('p.loot', paint('coin'), make('b.gold', loot ? `${loot.gold} gold` : 'Your loot is saved.')),
            ...loot?.relic ? [make('p.loot', paint(BOONS[loot.relic].art),
                `Relic of ${BOONS[loot.relic].title}: ${BOONS[loot.relic].text}, in every run`)] : [],
            make('p', phase === 'WON' ? 'The next depth is open.' : 'You keep half the gold. The smith can help.'),
            button('.main.home', () => this.#leave(), 'Return to town')]);
    }

    /** Keys are between stars. */
    #hint({ hp, offer }: Hero, seconds: number): string {
        const { phase, depth, roomsPassed, isLeaving } = this.room.state;
        return this.#isOver() ? `Back to town in ${seconds} s` :
            hp === 0 ? 'You are down. A friend who stands by you revives you.' :
            isLeaving ? `The party moves on in ${seconds} s` :
            phase !== 'GATHER' && seconds <= WARNING_S ? `The room caves in: ${seconds} s` :
            phase === 'CLEARED' ? (offer.length > 0 ? 'Pick a boon with *1* *2* *3*, then step into the portal.' : '') :
            depth <= 1 && roomsPassed === 0 ? FIRST_HINT : '';
    }

    #isOver(): boolean {
        return this.room.state.phase === 'WON' || this.room.state.phase === 'LOST';
    }

    /** After a run the game sends the player home. Before that, the player gives up its seat and its loot. */
    #leave(): unknown {
        return this.#isOver() ? this.room.send('home', {}) : confirm('Leave without your loot?') && this.room.leave();
    }
}
