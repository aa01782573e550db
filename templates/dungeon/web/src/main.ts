// The login. From then on the page follows the server: each seat that the player gets opens its view.

import { connect, type Auth, type Client, type Outdated, type Refusal } from '@muster/client';
import { paint } from './art.js';
import { joinChat } from './chat.js';
import { element, render, toast } from './dom.js';
import { playDungeon } from './dungeon.js';
import { ROLES, type Role } from './figures.js';
import dungeon from './generated/dungeon.js';
import type { Notices } from './generated/services.js';
import town from './generated/town.js';
import { scene } from './scene.js';
import { drawSquare, playTown } from './town.js';

/** The address of a session node, which build.mjs inserts. */
declare const MUSTER_URL: string;

const RETRY_MS = 2_000;
const RELOAD_PAUSE_MS = 10_000;

/** The folder of this page, also at a deep link: the script is in js/. A proxy may put the server below a path. */
const home = new URL('..', import.meta.url).pathname;
const root = home.replace(/versions\/[0-9a-z]{12}\/$/, '');

/** The server has the page of each version below versions/. Such a page only finishes a run of its version. */
const isOldPage = home !== root;
let isOutdated = isOldPage;
let stopView: (() => void) | undefined;

function setView(name: string, play?: () => () => void): void {
    stopView?.();
    ['panel', 'hint', 'offer'].forEach(id => render(id, undefined, () => []));
    element('frame').dataset.view = name;
    scene.onFrame = drawSquare;
    stopView = play?.();
}

function follow(client: Client): void {
    const open = (room: { id: string, game: string, closed: Promise<{ reason: string }> }, play: () => () => void) => {
        setView(room.game, play);
        joinChat(client, room);
        loadCurrentPage(client);
        room.closed.then(({ reason }) => reason === 'TRANSFERRED' || enterTown(client));
    };
    client.follow(town, room => open(room, () => playTown(client, room)));
    client.follow(dungeon, room => open(room, () => playDungeon(client, room)));
    client.services.watchNotices<Notices>(({ value }) => toast(`The auction house pays you ${value.gold} gold.`));
    client.on('travelFailed', toast);
    client.on('transferFailed', () => enterTown(client));
    client.tickets.on('ended', refusal => client.party.current && toast(refusal));
    client.on('connection', state => element('frame').classList.toggle('offline', state !== 'online'));
    client.on('outdated', outdated => onOutdated(client, outdated).catch(toast));
    client.closed.then(askForName);
    enterTown(client);
}

/** A player without a seat goes to town. After a reload the player still has its seat. */
function enterTown(client: Client): void {
    if (!client.game && client.state !== 'closed') {
        loadCurrentPage(client);
        client.enter(town, { area: 'town' }).catch((refusal: Refusal) => {
            if (refusal.code !== 'REQUEST_PENDING') {
                toast(refusal);
            }
            setTimeout(() => enterTown(client), RETRY_MS);
        });
    }
}

/** Replaces an outdated page, but never during a run. The pause limits the reloads if the new page is no better. */
function loadCurrentPage(client: Client): void {
    const waitMs = Number(sessionStorage.getItem('reloadedMs')) + RELOAD_PAUSE_MS - Date.now();
    if (isOutdated && client.game !== dungeon.name && waitMs > 0) {
        setTimeout(() => loadCurrentPage(client), waitMs);
    } else if (isOutdated && client.game !== dungeon.name) {
        isOutdated = false;
        sessionStorage.setItem('reloadedMs', String(Date.now()));
        location.replace(isOldPage ? root : location.pathname);
    }
}

/** After a reload this page may be too new for the seat. A run continues on the page of its version. */
async function onOutdated(client: Client, { game, version, isOfSeat }: Outdated): Promise<void> {
    const page = `${root}versions/${version}/`;
    if (!isOfSeat) {
        isOutdated = true;
        loadCurrentPage(client);
    } else if (game === dungeon.name && !MUSTER_URL && home !== page && (await fetch(page)).ok) {
        location.replace(page);
    } else {
        await (await client.room(game))?.leave();
        enterTown(client);
    }
}

/** The browser keeps a login for each name or address. The tab keeps its own, so two tabs can be two players. */
async function logIn(storageKey: string, auth: Auth): Promise<void> {
    element('login').hidden = true;
    // A page that is built without MUSTER_URL connects to the server that has served it.
    const url = MUSTER_URL || location.origin.replace('http', 'ws') + root;
    follow(await connect(url, { auth, storage: localStorage, storageKey: root.slice(1) + storageKey }));
    sessionStorage.setItem('login', JSON.stringify([storageKey, 'guest' in auth ? auth : { stored: true }]));
}

function askForName(cause?: unknown): void {
    setView('title');
    element('login').hidden = false;
    element('login').querySelector('input')?.focus();
    if (cause) {
        toast(cause);
    }
}

element('login').onsubmit = event => {
    event.preventDefault();
    const { name, email, password } = Object.fromEntries(
        ['name', 'email', 'password'].map(it => [it, String(new FormData(element<HTMLFormElement>('login')).get(it))]));
    logIn(email || name, email ? { email, password } : { guest: name }).catch(askForName);
};
element('coin').append(paint('coin'));
element('parade').append(...Object.keys(ROLES).map(role => paint(role as Role)));

scene.start().then(() => {
    const login = JSON.parse(sessionStorage.getItem('login') ?? 'null') as [string, Auth] | null;
    setView('title');
    return login ? logIn(...login) : askForName();
}).catch(askForName);
