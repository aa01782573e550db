// Tests which arguments of another type are converted, and fields with the names of the members of every object.

import { deepEqual, throws } from 'node:assert/strict';
import { test } from 'node:test';
import { Room } from '../dist/room.js';
import { parseGame } from '../dist/typed/shape.js';
import { Slots } from '../dist/typed/slots.js';
import { read, write } from '../dist/typed/values.js';

function slotsOf(kind, value) {
    const slots = new Int32Array(8);
    write({ kind, min: -20, max: 20 }, value, slots, 0, 'argument');
    return slots;
}

test('an argument whose meaning is certain is converted', () => {
    const cases = [['text', 5, '5'], ['text', 5n, '5'], ['float', '-0.5', -0.5], ['bool', 1, true], ['bool', 0, false],
        ['bool', null, false], ['long', '-4611686018427387905', -4611686018427387905n]];

    cases.forEach(([kind, given, meant]) => deepEqual(slotsOf(kind, given), slotsOf(kind, meant)));
});

test('any other argument of another type is refused', () => {
    const cases = [['text', {}], ['text', NaN], ['float', ''], ['float', '1x'], ['float', '21'], ['bool', 'false'],
        ['long', ''], ['long', '1.5'], ['long', '9223372036854775808'], ['long', 1e30]];

    cases.forEach(([kind, given]) => throws(() => slotsOf(kind, given), RangeError));
});

const recordOf = fields => parseGame(`record 1 state - record ${fields.length} ${fields.join(' ')}`).state;

test('a field keeps its value under a name that every object has', () => {
    const shape = recordOf(['__proto__ - record 1 x - int 0 9', 'constructor - int 0 9', 'toString - hidden int 0 9']);

    const state = read(shape, new Slots(Int32Array.of(4, 5, 0, 0)), 0);

    deepEqual(Object.entries(state), [['__proto__', { x: 4 }], ['constructor', 5]]);
    deepEqual([state.x, state.toString], [undefined, undefined]);
});

test('an argument with such a name is sent, and may be left out', () => {
    const shape = recordOf(['__proto__ - int 0 9', 'constructor - int 0 9', 'toString - int 0 9']);
    const slots = new Int32Array(6);

    write(shape, { ['__proto__']: 4, toString: 6 }, slots, 0, 'input');
    write(shape, { constructor: 5 }, slots, 3, 'input');

    deepEqual([...slots], [4, 0, 6, 0, 5, 0]);
});

test('an input with such a name predicts nothing without its step', () => {
    const room = new Room({}, { on() {}, inputs: [{ note: { name: 'toString' } }, { note: { name: '__proto__' } }] });

    deepEqual([room.predict(() => 1, {}), room.predict(() => 1, { ['__proto__']: x => x + 1 })], [1, 2]);
});
