type Listener = (...values: never) => void;

/** Calls listeners by the name of an event. An exception of one is reported as uncaught, and stops no other. */
export class Emitter<Events extends { [K in keyof Events]: unknown[] }> {
    readonly #listeners = new Map<keyof Events, Set<Listener>>();

    /** Adds a listener, and returns the function that removes it. */
    on<K extends keyof Events>(name: K, listener: (...values: Events[K]) => void): () => void {
        const listeners = this.#listeners.get(name) ?? new Set();
        this.#listeners.set(name, listeners.add(listener));
        return () => listeners.delete(listener);
    }

    /** @internal */
    has(name: keyof Events): boolean {
        return Boolean(this.#listeners.get(name)?.size);
    }

    /** @internal */
    emit<K extends keyof Events>(name: K, ...values: Events[K]): void {
        for (const listener of [...this.#listeners.get(name) ?? []]) {
            try {
                (listener as (...values: Events[K]) => void)(...values);
            } catch (error) {
                setTimeout(() => { throw error; });
            }
        }
    }
}
