// What the storages of a browser need before a login uses them.

import { randomId, type Storage } from './login.js';

const tabChecks = new Map<string, Promise<void>>();

/** Never fails, and never waits for the player. */
export async function prepareStorage(storage: Storage, item: string, isGuest: boolean): Promise<void> {
    try {
        if (navigator.locks && storage === sessionStorage) {
            await tabChecks.set(item, tabChecks.get(item) ?? leaveCopiedTab(item)).get(item);
        } else if (isGuest && navigator.storage && storage === localStorage) {
            // A browser may delete a storage that is not persistent, and a guest has no other proof.
            navigator.storage.persist().catch(() => undefined);
        }
    } catch {
        // This is no browser, or a frame without locks or storage. The logins stay as they are.
    }
}

/**
 * A browser copies `sessionStorage` into a duplicated tab, which would then end the first tab. So an open page holds a
 * lock, and names it in the storage. A page that finds the name of a held lock is a copy, and forgets its logins.
 *
 * No time may decide this: a page can be busy for seconds, and the earlier page can hold its lock after a reload. That
 * page has removed the name. A page that has crashed leaves the name, but holds no lock.
 */
async function leaveCopiedTab(item: string): Promise<void> {
    const key = `${item} page`;
    const hold = (name: string): Promise<boolean> => new Promise((resolve, reject) => {
        navigator.locks.request(name, { ifAvailable: true }, lock => {
            resolve(Boolean(lock));
            return lock && new Promise(() => undefined);
        }).catch(reject);
    });
    const found = sessionStorage.getItem(key);
    if (found && !await hold(found)) {
        Object.keys(sessionStorage).forEach(it => it.startsWith(`${item} `) && sessionStorage.removeItem(it));
    }
    const name = `${key} ${randomId()}`;
    const show = (): void => sessionStorage.setItem(key, name);
    await hold(name);
    addEventListener('pagehide', () => sessionStorage.removeItem(key));
    addEventListener('pageshow', show);
    show();
}
