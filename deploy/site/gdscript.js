import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

const MEMBER = new RegExp('((?:^##.*\\n)*)^(?:@export )?((?:static )?func [a-z][^]*?(?=:\\n)|' +
    'signal [a-z].*|var [a-z].*?(?=:?$)|enum [^}]*}|const [A-Z][A-Z_]+\\b.*)', 'gm');
const PUBLIC_SCRIPT = /^(?:const [A-Z]\w* := preload\(|extends )"(.+)"/gm;

/**
 * Writes the reference of the SDK for Godot as Markdown: the named classes, and the scripts that they expose.
 * Only Godot's editor reads these comments otherwise.
 * @param {string} addon its folder
 */
export function describeAddon(addon)
{
    /** @param {string} file */
    const read = (file) => readFileSync(join(addon, file), 'utf8');
    const files = new Set(readdirSync(addon).filter((name) => name.endsWith('.gd')).sort());
    for (const file of files)
    {
        [...read(file).matchAll(PUBLIC_SCRIPT)].forEach(([, path]) => files.add(join(dirname(file), path)));
    }
    return '# SDK for Godot: reference\n\nThe [guide](docs/clients/godot.md) has examples.\n\n' +
        [...files].map((file) => describeScript(file, read(file))).join('');
}

/**
 * @param {string} path
 * @param {string} source
 */
function describeScript(path, source)
{
    const [, summary = ''] = /^extends .*\n((?:##.*\n)*)/m.exec(source) ?? [];
    const [, name = path] = /^class_name (\w+)/m.exec(source) ?? [];
    const base = /^extends "(.+)"/m.exec(source);
    const inherited = base ? `It also has the members of \`${join(dirname(path), base[1])}\`.\n` : '';
    const members = [...source.matchAll(MEMBER)].map(([, comment, declaration]) =>
        `- \`${declaration.replace(/\s+/g, ' ')}\`\n\n${markdownOf(comment).replace(/^(?=.)/gm, '  ')}\n`);
    return `## ${name}\n\n${markdownOf(summary)}${inherited}\n${members.join('')}`;
}

/** @param {string} comment in Godot's markup */
function markdownOf(comment)
{
    return comment.replace(/^## ?/gm, '').replace(/\[\/?code\]/g, '`').replace(/\[\/?codeblock\]/g, '```')
        .replace(/\[(?:(?:method|signal|member|param|constant|enum) )?([\w.]+)\]/g, '`$1`');
}
