// Tests which arguments of another type are converted.

import { deepEqual, throws } from 'node:assert/strict';
import { test } from 'node:test';
import { write } from '../dist/typed/values.js';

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
