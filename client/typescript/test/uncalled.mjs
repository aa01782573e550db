// Notes which public methods of the packed SDK have been called. The declarations say which methods are public.

import { readdirSync, readFileSync } from 'node:fs';

const dist = new URL('./node_modules/@muster/client/dist/', import.meta.url);
const textOf = file => readFileSync(new URL(file, dist), 'utf8');
const exported = new Set(textOf('index.d.ts').match(/\w+/g));

const classes = [];
for (const file of readdirSync(dist).filter(it => it.endsWith('.d.ts'))) {
    const module = await import(new URL(file.replace('.d.ts', '.js'), dist));
    for (const [body, name] of textOf(file).matchAll(/^export declare class (\w+).*?^}$/gms)) {
        const methods = [...body.matchAll(/^ {4}(?!constructor)(\w+)[(<]/gm)].map(([, method]) => method);
        classes.push({ name, type: module[name], methods });
    }
}

const isPublic = ({ type }) =>
    classes.some(it => exported.has(it.name) && (it.type === type || it.type.prototype instanceof type));

/** The methods without a call so far, such as `Guild.kick`. */
export const uncalled = new Set();

for (const { name, type, methods } of classes.filter(isPublic)) {
    for (const method of methods) {
        const original = type.prototype[method];
        uncalled.add(`${name}.${method}`);
        type.prototype[method] = function (...values) {
            uncalled.delete(`${name}.${method}`);
            return original.apply(this, values);
        };
    }
}
if (uncalled.size === 0) {
    throw new Error('the declarations have no public method');
}
