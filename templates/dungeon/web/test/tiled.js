// Reads the forms of one map that TiledFileTest.java sends, with the reader of the page.

import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { readTiled } from '../src/tiled.ts';

const { tiles, ...forms } = await json(process.stdin);
const read = form => readTiled(form, async name => name === 'tiles' ? tiles : forms[name]);

for (const form of Object.keys(forms)) {
    assert.deepEqual(await read(form), await read('plain'), `tiled.ts misreads the form ${form}`);
}
