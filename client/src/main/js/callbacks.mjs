/**
 * A queue of calls to the application. They run in order, after the client has applied a message completely. So the
 * application never sees half a change, and its exceptions cannot interrupt one.
 */
export class Callbacks
{
    /** @type {(() => void)[]} */
    #queue = [];
    #isHeld = false;

    /**
     * Calls the application now, or after the change or callback that is running.
     *
     * @param {() => void} callback
     */
    add(callback)
    {
        this.after(() => this.#queue.push(callback));
    }

    /**
     * Runs a change of the client's state, and then the callbacks that it has added.
     *
     * @param {() => void} change
     */
    after(change)
    {
        if (this.#isHeld)
        {
            change();
            return;
        }
        this.#isHeld = true;
        try
        {
            change();
        }
        finally
        {
            while (this.#queue.length > 0)
            {
                run(this.#queue.shift());
            }
            this.#isHeld = false;
        }
    }
}

/** An exception becomes an uncaught one, like that of any event listener. */
function run(callback)
{
    try
    {
        callback();
    }
    catch (error)
    {
        queueMicrotask(() =>
        {
            throw error;
        });
    }
}
