// Compiled against the packed SDK and the generated types, and never run: the compiler must find each mistake.

import { connect } from '@muster/client';
import { SENTENCES } from '@muster/client/sentences';
import tavern from './tavern.js';

export const sentence: string | undefined = SENTENCES.QUEUE_FULL;

export async function play(): Promise<number | undefined> {
    const room = await (await connect('ws://localhost/', { auth: { guest: '' } })).joinOrCreate(tavern);
    room.send('walk', { dx: 1 });
    room.on('Echo', ({ big, cards }) => big + BigInt(cards[0].rank));

    // @ts-expect-error: the game has no such input
    room.send('run', { dx: 1 });
    // @ts-expect-error: the argument is a number
    room.send('walk', { dx: 'left' });
    // @ts-expect-error: the game has no such event
    room.on('Shout', () => undefined);

    return room.smooth(state => state.guests.get(0)?.x);
}
