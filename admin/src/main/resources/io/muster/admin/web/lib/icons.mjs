// Icons, and the shapes of states. A state has a shape, a colour and a word; any two are enough to read it.

import { html } from './html.mjs';

const ICONS = {
    overview: 'M1.5 8h3l2-5 3 10 2-5h3',
    masters: 'M2 4h10M5 8h7M3.5 12H12M14 2.5v11',
    nodes: 'M2.5 2.5h4.5v4.5h-4.5zM9 2.5h4.5v4.5h-4.5zM2.5 9h4.5v4.5h-4.5zM9 9h4.5v4.5h-4.5z',
    games: 'M8 2l6.2 3.2L8 8.4 1.8 5.2zM1.8 8.2L8 11.4l6.2-3.2M1.8 11L8 14.2l6.2-3.2',
    services: 'M2.5 5.5h11l-.9 8h-9.2zM5.5 7.5v-3a2.5 2.5 0 0 1 5 0v3',
    areas: 'M1.8 3.8l4.1-1.6 4.2 1.6 4.1-1.6v10l-4.1 1.6-4.2-1.6-4.1 1.6zM5.9 2.2v10M10.1 3.8v10',
    instances: 'M8 1.8l5.4 3.1v6.2L8 14.2l-5.4-3.1V4.9zM8 8v6.2M8 8l5.4-3.1M8 8L2.6 4.9',
    engines: 'M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5',
    users: 'M6 3a2.5 2.5 0 110 5 2.5 2.5 0 010-5zM1.8 13.5c0-2.6 1.9-4 4.2-4s4.2 1.4 4.2 4' +
        'M10.8 3.3a2.5 2.5 0 010 4.4M12 9.8c1.5.5 2.4 1.8 2.4 3.7',
    accounts: 'M1.5 3h13v10h-13zM5.5 5.6a1.4 1.4 0 110 2.8 1.4 1.4 0 010-2.8zM3.3 11c.4-1.8 4-1.8 4.4 0' +
        'M9.8 6.5h2.7M9.8 9.3h2.7',
    matches: 'M6 4a4 4 0 110 8 4 4 0 010-8zM10 4a4 4 0 110 8 4 4 0 010-8z',
    parties: 'M8 2a2 2 0 110 4 2 2 0 010-4zM3.8 9.5a2 2 0 110 4 2 2 0 010-4zM12.2 9.5a2 2 0 110 4 2 2 0 010-4z',
    guilds: 'M8 1.8l5.3 1.8v4.2c0 3-2.1 5.2-5.3 6.4-3.2-1.2-5.3-3.4-5.3-6.4V3.6z',
    chat: 'M2 3h12v8H7l-3 2.8V11H2z',
    leaderboards: 'M5.8 13.5V3h4.4v10.5M5.8 7H1.5v6.5h13V9.5h-4.3',
    events: 'M1.5 4.5h6M1.5 8h12.5M1.5 11.5h6M11 5l3 3-3 3',
    timeline: 'M1.5 4h6M10 4h4.5M1.5 8H10M12.5 8h2M1.5 12h2.5M6.5 12h8',
    crashes: 'M8 2l6.3 11.5H1.7zM8 6.3v3.4M8 11.4v.3',
    replay: 'M2.5 8a5.5 5.5 0 101.8-4.1M2.2 2v3.2h3.2M8 5v3.2l2.2 1.3',
    audit: 'M3.5 1.8h6l3 3v9.4h-9zM9.2 2v3h3M5.5 8.2h5M5.5 11h3.2',
    drills: 'M9 1.5L3.5 9h4l-1 5.5L12.5 7h-4z',
    api: 'M5.5 2.5c-2 0-2 1-2 2.5s0 2.5-1.7 3c1.7.5 1.7 1.5 1.7 3s0 2.5 2 2.5' +
        'M10.5 2.5c2 0 2 1 2 2.5s0 2.5 1.7 3c-1.7.5-1.7 1.5-1.7 3s0 2.5-2 2.5',
    search: 'M7 2.5a4.5 4.5 0 110 9 4.5 4.5 0 010-9zM10.4 10.4L14 14',
    copy: 'M5.5 5.5h8v8h-8zM3 10.5v-8h8',
    check: 'M3 8.5l3.2 3.2L13 4.8',
    cross: 'M4 4l8 8M12 4l-8 8',
    system: 'M2 3h12v8.5H2zM5.5 14h5M8 11.5V14',
    lock: 'M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2',
    clock: 'M8 2.2a5.8 5.8 0 110 11.6A5.8 5.8 0 018 2.2zM8 4.8V8l2.3 1.6',
    stepBack: 'M12 3.5v9L5.5 8zM3.5 3.5v9',
    stepOn: 'M4 3.5v9L10.5 8zM12.5 3.5v9',
    play: 'M5 3l8 5-8 5z',
    menu: 'M2 4h12M2 8h12M2 12h12',
    keyboard: 'M1.5 4h13v8h-13zM4 7h.01M6.7 7h.01M9.3 7h.01M12 7h.01M5 9.7h6',
    light: 'M8 5a3 3 0 110 6 3 3 0 010-6zM8 1v1.6M8 13.4V15M1 8h1.6M13.4 8H15M3 3l1.2 1.2M11.8 11.8L13 13' +
        'M13 3l-1.2 1.2M4.2 11.8L3 13',
    dark: 'M13.5 9.6A5.8 5.8 0 016.4 2.5a5.8 5.8 0 107.1 7.1z',
    operations: 'M2 4l1.5 1.5L6 3M8.5 4.3H14M2 11l1.5 1.5L6 10M8.5 11.3H14',
    exit: 'M6.5 2.5h-4v11h4M6.5 8H14M11 5l3 3-3 3'
};

const SHAPES = {
    ok: html`<circle cx="6" cy="6" r="4"/>`,
    leader: html`<path d="M6 .6 11.4 6 6 11.4.6 6z"/>`,
    busy: html`<circle class="ring" cx="6" cy="6" r="4.2"/><path d="M6 1.8a4.2 4.2 0 010 8.4z"/>`,
    warn: html`<path d="M6 .9 11.7 11H.3z"/><path class="cut" d="M6 4.4v3M6 9v.6"/>`,
    bad: html`<path d="M3.6.8h4.8l2.8 2.8v4.8l-2.8 2.8H3.6L.8 8.4V3.6z"/><path class="cut" d="M4 4l4 4M8 4L4 8"/>`,
    off: html`<circle class="ring" cx="6" cy="6" r="4.2"/>`,
    wait: html`<circle class="ring dashed" cx="6" cy="6" r="4.2"/>`
};

export const icon = name =>
    html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="${ICONS[name]}"/></svg>`;

export const shape = kind =>
    html`<svg class="shape s-${kind}" viewBox="0 0 12 12" aria-hidden="true">${SHAPES[kind]}</svg>`;
