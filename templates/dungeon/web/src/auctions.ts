// The panel of the auction house: the player's runes, and the lots of all players. It calls Auctions.java.

import type { Client } from '@muster/client';
import { button, make, toast } from './dom.js';
import { Auctions, Camp, type Page, type Rune, type Shown } from './generated/services.js';
import { play } from './sound.js';

/** A new lot takes a moment to appear in the list. */
const LISTING_MS = 300;
const REFRESH_MS = 3_000;
const PRICE_MAX = 1_000_000;

function titleOf({ upgrade, levels }: Rune): string {
    return `Rune of ${upgrade.toLowerCase()} +${levels}`;
}

export class AuctionHouse {
    /** What the panel shows. */
    seen: { runes: [string, Rune][], page?: Page, after: string } = { runes: [], after: '' };
    /** The price fields by their runes. They outlive a build of the panel, with what the player has typed. */
    readonly #prices = new Map<string, HTMLInputElement>();
    #loadedMs = 0;

    constructor(private readonly client: Client) {
    }

    /** Follows the other players while the panel is open. A new build would take the focus from a field. */
    refresh(): void {
        if (Date.now() - this.#loadedMs > REFRESH_MS && !document.activeElement?.closest('#panel input')) {
            this.load(this.seen.after).catch(toast);
        }
    }

    async load(after = ''): Promise<void> {
        const { services } = this.client;
        this.#loadedMs = Date.now();
        const [runes, page] = await Promise.all([services.of(Camp).runes(), services.of(Auctions).browse(after)]);
        this.seen = { runes: Object.entries(runes) as [string, Rune][], page, after };
    }

    build(gold: number, runePrice = Infinity): Node[] {
        const { runes, page, after } = this.seen;
        const forge = this.#button(`Forge a rune: ${runePrice} gold`, () => this.client.services.of(Camp).forge());
        forge.disabled = runePrice > gold;
        return [
            make('h2', 'The auction house'),
            page?.lots.length === 0 ? make('p', 'Nobody sells a rune.') :
                make('table.lots', ...page?.lots.map(it => this.#lotRow(it)) ?? []),
            make('p', after ? button('', () => this.load(), 'Cheapest') : '', ' ',
                page?.next ? button('', () => this.load(page.next), 'More') : ''),
            make('table.runes', ...runes.map(([name, rune]) => this.#runeRow(name, rune))),
            make('p.forge', forge)];
    }

    #lotRow({ id, sellerName, lot }: Shown): Node {
        const house = this.client.services.of(Auctions);
        const next = Math.min(lot.price, lot.bid + Math.ceil(lot.price / 10));
        const isMe = (account: number | string): boolean => String(account) === this.client.account.id;
        return make(isMe(lot.bidder) ? 'tr.gold' : 'tr', make('td', titleOf(lot.rune)),
            make('td', make('bdi', sellerName)), make('td', lot.bid ? `bid ${lot.bid}` : 'no bid'),
            make('td', `${Math.max(1, Math.round((Number(lot.endsMs) - Date.now()) / 3_600_000))} h`),
            make('td', ...isMe(lot.seller) ? [
                `${lot.price} gold `, this.#button('Take back', () => house.cancel(id))] : [
                this.#button(`Bid ${next}`, () => house.bid(id, next)), ' ',
                this.#button(`Buy for ${lot.price}`, () => house.bid(id, lot.price))]));
    }

    #runeRow(name: string, rune: Rune): Node {
        const { services } = this.client;
        const price = this.#prices.get(name) ?? Object.assign(make('input') as HTMLInputElement,
            { type: 'number', min: '1', max: String(PRICE_MAX), value: String(200 * rune.levels), ariaLabel: 'price' });
        const sell = async (): Promise<unknown> =>
            price.reportValidity() && services.of(Auctions).sell(name, Number(price.value));
        this.#prices.set(name, price);
        return make('tr', make('td', titleOf(rune)),
            make('td', this.#button('Inscribe', () => services.of(Camp).inscribe(name))),
            make('td', price, ' ', this.#button('Sell', sell)));
    }

    /** A refusal too means that the list is out of date. */
    #button(label: string, act: () => Promise<unknown>): HTMLButtonElement {
        return button('', () => act().then(() => play('coin'))
            .finally(() => setTimeout(() => this.load(this.seen.after).catch(toast), LISTING_MS)), label);
    }
}
