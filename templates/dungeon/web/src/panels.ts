// The panels of the town: the shrine, the smith, the ranks and the gate. They call the service in Camp.java.

import type { Client, Score } from '@muster/client';
import { paint, type Art } from './art.js';
import { AuctionHouse } from './auctions.js';
import { button, make, render, toast } from './dom.js';
import { BOONS, ROLES, type Role } from './figures.js';
import { Camp } from './generated/services.js';
import town, { type Citizen } from './generated/town.js';
import { leads } from './party.js';
import { DEPTHS } from './scenery.js';
import { play } from './sound.js';
import type { TownRoom } from './town.js';

export const PANELS = { shrine: 'Heroes', smith: 'Smith', auctions: 'Auctions', ranks: 'Ranks', gate: 'Dungeon' };
export type Panel = keyof typeof PANELS;

type Prices = { levels: number[], treasureMap: number, rune: number };

const DEPTH_MAX = 50;
const UPGRADES = [
    ['WEAPON', 'weapon', 'sword', 'Weapon', '15% more damage'],
    ['ARMOR', 'armor', 'armor', 'Armor', '15 more health'],
    ['CHARM', 'charm', 'charm', 'Charm', 'Your skill returns sooner']
] as const;

export function card(tag: string, act: () => unknown, art: Art, title: string, ...lines: string[]): HTMLButtonElement {
    return button('.card' + tag, act, paint(art), make('strong', title), ...lines.map(line => make('small', line)));
}

export class Panels {
    #open?: Panel;
    #depth?: number;
    #prices?: Prices;
    #ranks?: Score[];
    #isGuest = false;
    readonly #auctions: AuctionHouse;

    constructor(private readonly client: Client, private readonly room: TownRoom) {
        this.#auctions = new AuctionHouse(client);
        this.readPrices();
    }

    /** A purchase is refused if the prices have changed since this read. */
    readPrices(): void {
        this.client.config<Prices>(town, 'prices').then(it => this.#prices = it, toast);
    }

    get open(): Panel | undefined {
        return this.#open;
    }

    set open(panel: Panel | undefined) {
        const { leaderboards, account } = this.client;
        this.#open = panel;
        if (panel === 'ranks') {
            Promise.all([leaderboards.read('depth', { entriesMax: 8 }),
                leaderboards.read('depth', { view: 'AROUND', entriesMax: 1 }).catch(() => undefined)])
                .then(([top, own]) =>
                    this.#ranks = [...top.entries, ...own?.entries.filter(it => it.rank > top.entries.length) ?? []])
                .catch(toast);
        } else if (panel === 'auctions') {
            this.#auctions.load().catch(toast);
        } else if (panel === 'shrine') {
            account.describe().then(it => this.#isGuest = it.credentials.every(({ kind }) => kind !== 'EMAIL'), toast);
        }
    }

    show(own: Citizen, gold: number): void {
        const { client } = this;
        if (this.#open === 'auctions') {
            this.#auctions.refresh();
        }
        const values = [this.#open, own.gear, own.deepest, gold, this.#depth, this.#prices, this.#ranks, this.#isGuest,
            leads(client), client.party.current?.members.length, this.#auctions.seen];
        render('panel', values, () => !this.#open ? [] : [
            button('.close', () => this.open = undefined, '×'),
            ...{
                shrine: () => this.#shrine(own), smith: () => this.#smith(own, gold),
                auctions: () => this.#auctions.build(gold, this.#prices?.rune),
                ranks: () => this.#rankList(), gate: () => this.#gate(own, gold)
            }[this.#open]()]);
    }

    #shrine(own: Citizen): Node[] {
        const choose = async (role: Role): Promise<void> => {
            await this.client.services.of(Camp).choose(role);
            play('spell');
            this.open = undefined;
        };
        return [
            make('h2', 'Choose your hero'),
            make('div.cards', ...Object.entries(ROLES).map(([role, { title, text, skill }]) => card(
                `.${role}${role === own.role ? '.chosen' : ''}`, () => choose(role as Role), role as Role, title, text,
                'Skill: ' + skill))),
            make('p', own.relics.length === 0 ? 'Your first victories bring relics.' :
                'Relics: ' + own.relics.map(it => BOONS[it].title).join(', ')),
            ...this.#isGuest ? [this.#linkForm()] : []];
    }

    /** A guest's account is only in this browser, until it has another way to log in. */
    #linkForm(): Node {
        const [email, password] = ['email', 'password'].map(type =>
            Object.assign(make('input') as HTMLInputElement, { type, placeholder: type, ariaLabel: type }));
        const link = async (): Promise<void> => {
            await this.client.account.link({ email: email.value, password: password.value });
            this.#isGuest = false;
            toast('You can log in with this address anywhere.');
        };
        return make('details',
            make('summary', 'Keep this account on other devices'), email, password, button('', link, 'Save'));
    }

    #smith({ gear }: Citizen, gold: number): Node[] {
        return [make('h2', 'The smith'), make('div.cards', ...UPGRADES.map(([upgrade, field, art, title, text]) => {
            const price = this.#prices?.levels[gear[field]];
            const buy = (): Promise<void> =>
                this.client.services.of(Camp).buy(upgrade, gear[field] + 1).then(() => play('coin'));
            const made = card('.' + upgrade, buy, art, `${title} +${gear[field]}`, text);
            made.append(make('b.gold', price === undefined ? 'Sold out' : `${price} gold`));
            made.disabled = price === undefined || price > gold;
            return made;
        }))];
    }

    #rankList(): Node[] {
        const rows = this.#ranks?.map(({ rank, name, value, subValue, accountId }) =>
            make(accountId === this.client.account.id ? 'tr.gold' : 'tr', make('td', `${rank}.`),
                make('td', make('bdi', name)), make('td', `depth ${value}`), make('td', `${subValue} s`)));
        return [make('h2', 'The deepest victories'),
            rows?.length === 0 ? make('p', 'Nobody has beaten the Lich yet.') : make('table', ...rows ?? [])];
    }

    #gate({ deepest }: Citizen, gold: number): Node[] {
        const { client } = this;
        const open = Math.min(DEPTH_MAX, deepest + 1);
        const depth = this.#depth ?? open;
        const step = (by: number, label: string): Node => Object.assign(
            button('', () => this.#depth = depth + by, label), { disabled: depth + by < 1 || depth + by > open });
        const closing = (act: () => unknown) => (): unknown => {
            this.open = undefined;
            return act();
        };
        const find = (): Promise<unknown> =>
            client.party.current ? client.party.submitTicket('dungeon') : client.match('dungeon', { queue: 'dungeon' });
        const price = this.#prices?.treasureMap ?? Infinity;
        const map = card('.map', closing(() => client.services.of(Camp).followMap()), 'scroll', 'Treasure map',
            `Depth ${open} with double gold for all.`);
        map.append(make('b.gold', `${price} gold`));
        map.disabled = price > gold;
        return !leads(client) ? [make('h2', 'The gate'), make('p', 'The leader of your party chooses the way.')] : [
            make('h2', step(-1, '−'), ` Depth ${depth}: ${DEPTHS[(depth - 1) % DEPTHS.length].name} `, step(1, '+')),
            make('div.cards',
                card('.descend.chosen', closing(() => this.room.send('descend', { depth })), 'sword', 'Descend',
                    client.party.current ? 'Your party goes together.' : 'Go now.', 'Bots take the empty seats.'),
                card('.find', closing(find), 'CLERIC', 'Dungeon finder',
                    'Meet other players, at a depth that is open to all.'),
                map)];
    }
}
