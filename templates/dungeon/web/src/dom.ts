// Small tools for the parts of the page that are HTML. Texts become text nodes, so a player's words are never markup.

import { Refusal } from '@muster/client';

const TOAST_MS = 5_000;

/** The sentences for the codes that a player can cause. */
const SENTENCES: Record<string, string> = {
    BALANCE_TOO_LOW: 'You need more gold for that.',
    BAD_BID: 'A bid must be above the last bid, and a price above 0.',
    CONFIG_CHANGED: 'The prices have changed. Have another look.',
    GONE: 'That rune is gone.',
    OTHER_LEVEL: 'You have that level already.',
    SOLD_OUT: 'The smith has nothing better.',
    TICKET_CANCELLED: 'The search has ended.'
};

export function element<T extends HTMLElement = HTMLElement>(id: string): T {
    return document.getElementById(id) as T;
}

/** @param tag a name with classes, such as `div.card.chosen`. */
export function make(tag: string, ...children: (Node | string)[]): HTMLElement {
    const [name, ...classes] = tag.split('.');
    const made = document.createElement(name);
    made.className = classes.join(' ');
    made.append(...children);
    return made;
}

/** A button gives the focus back, or the space bar would press it again. */
export function button(tag: string, act: () => unknown, ...children: (Node | string)[]): HTMLButtonElement {
    const made = make('button' + tag, ...children) as HTMLButtonElement;
    made.onclick = () => {
        made.blur();
        Promise.resolve().then(act).catch(toast);
    };
    return made;
}

export function setText(id: string, text: string): void {
    if (element(id).textContent !== text) {
        element(id).textContent = text;
    }
}

const shown = new WeakMap<HTMLElement, string>();

/** Builds the contents of an element again if the values have changed. Without contents the element is hidden. */
export function render(id: string, values: unknown, build: () => (Node | string)[]): void {
    const [target, key] = [element(id), JSON.stringify(values) ?? ''];
    if (shown.get(target) !== key) {
        shown.set(target, key);
        target.replaceChildren(...build());
    }
}

export function toast(notice: unknown): void {
    const text = notice instanceof Refusal ? SENTENCES[notice.code] ?? SENTENCES[notice.message] : undefined;
    const line = make('p', text ?? (notice instanceof Error ? notice.message : String(notice)));
    element('toasts').append(line);
    setTimeout(() => line.remove(), TOAST_MS);
}
