// Written by `muster generate`. Generate it again when a service changes its types.

import type { Caller } from '@muster/client';

export interface Gift {
    readonly asset: string;
}

export interface Plot {
    readonly crop: string;
    readonly harvests: number;
    readonly earlier: ReadonlyArray<string>;
    readonly note?: string | null;
}

export interface Notices {
    Gift: Gift;
}

export const Farm = (call: Caller) => ({
    accept: (from: number | string, offer: number | string) => call<void>('farm.accept', { from, offer }),
    give: (to: number | string) => call<void>('farm.give', { to }),
    look: (plot: string) => call<Plot>('farm.look', { plot }),
    offer: (to: number | string, gems: number, days: number) => call<number>('farm.offer', { to, gems, days }),
    sow: (plot: string, crop: string, days: number) => call<Plot>('farm.sow', { plot, crop, days }),
    step: () => call<number>('farm.step'),
});
