// Written by `muster generate`. Generate it again when the game changes its types.

import type { TypedGame } from '@muster/client';

export interface Crate {
    readonly label: string;
}

export interface Barrel {
    readonly litres: number;
}

export type Cargo = { readonly $type: 'Crate' } & Crate
    | { readonly $type: 'Barrel' } & Barrel;

export interface Ship {
    readonly seat: number;
    readonly captain: string;
    readonly landings: number;
    readonly luck?: number;
    readonly hold: ReadonlyArray<Cargo>;
}

export type Wind = 'NORTH' | 'SOUTH';

export interface Landed {
    readonly port: string;
    readonly miles: bigint;
}

export interface State {
    readonly miles: bigint;
    readonly ships: ReadonlyMap<number, Ship>;
    readonly flagship: number | null;
    readonly visits: ReadonlyMap<string, number>;
    readonly winds: ReadonlyArray<Wind>;
    readonly port: string | null;
    readonly flotsam: Crate | null;
}

export interface Inputs {
    readonly move: {
    };
}

export interface Events {
    readonly Landed: Landed;
}

const game: TypedGame<State, Inputs, Events> = {
    name: 'voyage',
    ticksPerSecond: 5,
    shape: 'type Crate record 1 label - text 32 type Barrel record 1 litres - double type Cargo union 2 Crate - optional use Crate Barrel - optional use Barrel type Ship record 5 seat seat int -2147483648 2147483647 captain - text 32 landings - int -2147483648 2147483647 luck owner hidden int -2147483648 2147483647 hold - list 8 use Cargo type Wind enum 2 NORTH SOUTH type Sea record 7 miles - long ships - entities 4 use Ship flagship - optional int 0 2147483647 visits - dict 8 record 2 key - text 32 value - int -2147483648 2147483647 winds - list 2 use Wind port - optional text 32 flotsam - optional use Crate type Landed record 2 port - text 32 miles - long record 3 state - use Sea inputs - record 1 move - record 0 events - record 1 Landed - use Landed',
    format: 2
};

export default game;
