/**
 * A queue of calls to the page. They run in order, after the SDK has applied a message completely. So the page never
 * sees half a change, and its exceptions cannot interrupt one.
 */
export class Callbacks {
    readonly #queue: (() => void)[] = [];
    #isHeld = false;

    /** Calls the page now, or after the change or callback that is running. */
    add(callback: () => void): void {
        this.after(() => this.#queue.push(callback));
    }

    /** As `add`, but ahead of the callbacks that wait. */
    addFirst(callback: () => void): void {
        this.after(() => this.#queue.unshift(callback));
    }

    /** Runs a change of the client's state, and then the callbacks that it has added. */
    after(change: () => void): void {
        if (this.#isHeld) {
            return change();
        }
        this.#isHeld = true;
        try {
            change();
        } finally {
            while (this.#queue.length > 0) {
                try {
                    this.#queue.shift()?.();
                } catch (error) {
                    // The exception becomes an uncaught one, like that of any event listener.
                    queueMicrotask(() => { throw error; });
                }
            }
            this.#isHeld = false;
        }
    }
}
