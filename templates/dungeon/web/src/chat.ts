// The chat of the present room: a layer of the town, or a dungeon.

import type { ChatMessage, Client } from '@muster/client';
import { isTyping } from './controls.js';
import { element, make, toast } from './dom.js';
import type { Point } from './maps.js';
import { scene } from './scene.js';

const LINES_MAX = 6;
const BUBBLE_MS = 6_000;

const field = element<HTMLInputElement>('say');
const names = new Map<string, Promise<string>>();
const bubbles = new Map<string, string>();

addEventListener('keydown', event => {
    if (event.key === 'Enter' && !isTyping() && !(event.target instanceof HTMLButtonElement)) {
        event.preventDefault();
        field.focus();
    } else if (event.key === 'Escape') {
        field.blur();
    }
});

export function joinChat(client: Client, room: { id: string, closed: Promise<unknown> }): void {
    const channel = { room: room.id };
    element('chat').onsubmit = event => {
        event.preventDefault();
        if (field.value.trim()) {
            client.chat.send(channel, field.value).catch(toast);
        }
        field.value = '';
        field.blur();
    };
    element('lines').replaceChildren();
    client.chat.join(channel).then(reader => {
        let shown = Promise.resolve();
        reader.on('message', message => shown = shown.then(() => show(client, message)));
        return room.closed.then(() => reader.leave());
    }).catch(refusal => console.warn(refusal));
}

async function show(client: Client, { accountId, text }: ChatMessage): Promise<void> {
    if (!names.has(accountId)) {
        names.set(accountId, client.profiles.read([accountId]).then(([it]) => it?.name ?? '?', () => '?'));
    }
    const name = await names.get(accountId) as string;
    element('lines').append(make('p', make('bdi.gold', name), ' ', make('bdi', text)));
    [...element('lines').children].slice(0, -LINES_MAX).forEach(line => line.remove());
    bubbles.set(name, text);
    setTimeout(() => bubbles.get(name) === text && bubbles.delete(name), BUBBLE_MS);
}

/** Draws a name above a hero, and the last words of that player. */
export function drawName(name: string, { x, y }: Point, className: string): void {
    scene.label(name, { x, y: y - 26 }, className);
    if (bubbles.has(name) && className !== 'bot') {
        scene.label(bubbles.get(name) as string, { x, y: y - 44 }, 'bubble');
    }
}
