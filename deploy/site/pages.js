import { cpSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';

const HOME = 'README.md';
const LINK = /(!?)(\[[^\]]*\])\(([^)#:\s]+)(#[^)\s]*)?\)/g;

/**
 * Copies the README, as the home page, and all pages and files that its links lead to.
 * @param {string} root of the repository
 * @param {string} folder
 */
export function collectPages(root, folder)
{
    const found = new Set([HOME]);
    for (const page of found)
    {
        const text = readFileSync(join(root, page), 'utf8').replace(/^<!--.*?-->\n/s, '')
            .replace(LINK, (link, image, label, path, anchor = '') =>
            {
                const target = posix.join(posix.dirname(page), path);
                if (target.endsWith('.md'))
                {
                    found.add(target);
                    return target === HOME ? `${label}(/index.md${anchor})` : link;
                }
                if (statSync(join(root, target)).isDirectory())
                {
                    return label.slice(1, -1);
                }
                // A browser shows a text, but would download a source or a file of settings.
                const copy = image || /\.(png|svg)$/.test(target) ? target : `${target}.txt`;
                cpSync(join(root, target), join(folder, 'public', copy));
                return `${image}${label}(/${copy})`;
            });
        mkdirSync(join(folder, dirname(page)), { recursive: true });
        writeFileSync(join(folder, page === HOME ? 'index.md' : page), text);
    }
}

/**
 * Makes a group of the sidebar from each row of the README's table of pages.
 * @param {string} readme
 * @returns {import('vitepress').DefaultTheme.SidebarItem[]}
 */
export function sidebarOf(readme)
{
    /** @param {string} text */
    const capitalised = (text) => text[0].toUpperCase() + text.slice(1);
    const rows = readme.slice(readme.indexOf('\n## Documentation')).matchAll(/^\| (.+?) \| (\[.+) \|$/gm);
    return [...rows].map(([, group, links], index) => ({
        text: capitalised(group),
        collapsed: index > 0,
        items: [...links.matchAll(/\[(.+?)\]\((.+?)\)/g)]
            .map(([, text, path]) => ({ text: capitalised(text), link: `/${path}` }))
    }));
}
