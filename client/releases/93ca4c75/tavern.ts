// Written by `muster generate`. Generate it again when the game changes its types.

import type { TypedGame } from '@muster/client';

export interface State {
    readonly guests: ReadonlyMap<number, {
        readonly seat: number;
        readonly name: string;
        readonly x: number;
        readonly hand: ReadonlyArray<{
            readonly suit: 'CUPS' | 'SWORDS';
            readonly rank: number;
        }>;
    }>;
    readonly tiles: ReadonlyArray<number>;
}

export interface Inputs {
    readonly walk: {
        readonly dx: number;
    };
    readonly draw: {
    };
    readonly pave: {
        readonly factor: number;
    };
    readonly work: {
    };
    readonly echo: {
        readonly text: string;
        readonly ratio: number;
        readonly big: bigint;
        readonly exact: number;
        readonly flag: boolean;
        readonly cards: ReadonlyArray<{
            readonly suit: 'CUPS' | 'SWORDS';
            readonly rank: number;
        }>;
    };
}

export interface Events {
    readonly Echo: {
        readonly text: string;
        readonly ratio: number;
        readonly big: bigint;
        readonly exact: number;
        readonly flag: boolean;
        readonly cards: ReadonlyArray<{
            readonly suit: 'CUPS' | 'SWORDS';
            readonly rank: number;
        }>;
    };
}

const game: TypedGame<State, Inputs, Events> = {
    name: 'tavern',
    ticksPerSecond: 20,
    shape: 'record 3 state - record 2 guests - map 4 record 4 seat seat int -2147483648 2147483647 name - text 32 x - int -2147483648 2147483647 hand owner list 3 record 2 suit - enum 2 CUPS SWORDS rank - int -128 127 tiles - list 2000 int -2147483648 2147483647 inputs - record 5 walk - record 1 dx - int -1 1 draw - record 0 pave - record 1 factor - int -2147483648 2147483647 work - record 0 echo - record 6 text - text 12 ratio - float -2147483648 2147483647 big - long exact - double flag - bool cards - list 3 record 2 suit - enum 2 CUPS SWORDS rank - int -128 127 events - record 1 Echo - record 6 text - text 32 ratio - float -2147483648 2147483647 big - long exact - double flag - bool cards - list 3 record 2 suit - enum 2 CUPS SWORDS rank - int -128 127'
};

export default game;
