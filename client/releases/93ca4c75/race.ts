// Written by `muster generate`. Generate it again when the game changes its types.

import type { TypedGame } from '@muster/client';

export interface State {
    readonly miles: bigint;
    readonly dice: number;
    readonly isWet: boolean;
}

export interface Inputs {
    readonly move: {
    };
    readonly win: {
    };
}

export interface Events {
}

const game: TypedGame<State, Inputs, Events> = {
    name: 'race',
    ticksPerSecond: 5,
    shape: 'type Track record 3 miles - long dice - int -2147483648 2147483647 isWet - bool record 3 state - use Track inputs - record 2 move - record 0 win - record 0 events - record 0',
    format: 2
};

export default game;
