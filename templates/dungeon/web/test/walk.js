// Repeats the steps that WalkerTest.java sends, with the rule of the page.

import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { buildSync } from 'esbuild';

const [bundle] = buildSync({
    stdin: { contents: "export * from './walk.ts'; export * from './maps.ts';", resolveDir: 'web/src' },
    bundle: true, format: 'esm', write: false,
}).outputFiles;
const { walk, MAPS } = await import(`data:text/javascript,${encodeURIComponent(bundle.text)}`);

let from;
for (const [dx, dy, isRolling, x, y, rollWait] of await json(process.stdin)) {
    const to = { x, y, rollWait };
    const move = { dx, dy, isRolling };
    assert.deepEqual(from ? walk(MAPS.pools, from, move) : to, to,
        `walk.ts and Walker.java differ in the step ${JSON.stringify({ from, move, to })}`);
    from = to;
}
