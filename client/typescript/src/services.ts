// Calls of the game's services, and the notices that they send. docs/games/services.md has the rules.

import type { Configs } from './configs.js';
import { Emitter } from './emitter.js';
import type { Session } from './session.js';
import { watchAccount } from './store.js';

/** Calls a method by its name. The generated functions of a service use it. */
export type Caller = <T>(method: string, values?: object) => Promise<T>;

/** A notice of one of the types in the generated `Notices`. Its sender is the account of the call, or '0'. */
export type Notice<N> = { [K in keyof N]: { type: K, value: N[K], sender: string, timeMs: number } }[keyof N];

export class Services {
    /** @internal */
    constructor(private readonly session: Session, private readonly configs: Configs) {}

    /**
     * Calls run in their order, each once, also across lost connections. A method's own refusal has the code
     * CALL_DECLINED, and the code of its author as the message.
     */
    async call<T>(method: string, values: object = {}): Promise<T> {
        const call = { method, takesParts: true, arguments: JSON.stringify(values), configs: this.configs.entries };
        return JSON.parse((await this.session.request('CallService', call)).result) as T;
    }

    /** Returns the typed methods of a service from `muster generate`. */
    of<S>(service: (call: Caller) => S): S {
        return service(this.call.bind(this));
    }

    /**
     * Passes each notice of the account to a listener, the oldest first: those from the time offline, and each new one.
     * Use one listener at a time. Returns the function that stops the watch.
     */
    watchNotices<N>(listener: (notice: Notice<N>) => void): () => void {
        const results = new Emitter<{ notice: [Notice<N>] }>();
        let handled = 0;
        return watchAccount(this.session, results.on('notice', listener), false, async () => {
            do {
                const { notices } = await this.session.request('ReadNotices', { handled: String(handled) });
                handled = 0;
                for (const { number, name, contents, sender, timeMs } of results.has('notice') ? notices : []) {
                    handled = number;
                    results.emit('notice', { type: name, value: JSON.parse(contents), sender, timeMs } as Notice<N>);
                }
            } while (handled);
        });
    }
}
