import { readFileSync } from 'node:fs';
import { defineConfig } from 'vitepress';
import { sidebarOf } from '../pages.js';

export default defineConfig({
    title: 'Muster',
    description: 'The backend of instance-based online games',
    srcDir: 'pages',
    srcExclude: ['public/**'],
    head: [['link', { rel: 'icon', href: 'data:,' }]],
    // One list of pages instead of a copy in each page; and the same bytes in each build.
    metaChunk: true,
    buildConcurrency: 1,
    markdown: {
        html: false,
        attrs: { disable: true },
        // The links of the pages have GitHub's anchors.
        anchor: { slugify: (heading) => heading.toLowerCase().replace(/[^\w\- ]/g, '').replaceAll(' ', '-') },
        languageAlias: { hocon: 'properties' }
    },
    // The index of the search is one large file, which loads with the first search.
    vite: { build: { chunkSizeWarningLimit: 10_000 } },
    themeConfig: {
        nav: [
            { text: 'Start', link: '/docs/start' },
            { text: 'Tutorial', link: '/docs/tutorial' },
            {
                text: 'API',
                items: [
                    { text: 'Game API (Java, Kotlin)', link: '/api/game/index.html', target: '_blank' },
                    { text: 'SDK for TypeScript', link: '/api/typescript/index.html', target: '_blank' },
                    { text: 'SDK for C#', link: '/api/csharp/namespace_muster.html', target: '_blank' },
                    { text: 'SDK for Godot', link: '/godot-api' },
                    { text: 'SDK for Java', link: '/api/java/index.html', target: '_blank' }
                ]
            }
        ],
        sidebar: sidebarOf(readFileSync('pages/index.md', 'utf8')),
        outline: [2, 3],
        search: {
            provider: 'local',
            options: {
                detailedView: true,
                miniSearch: {
                    searchOptions: {
                        // Guides come before the reference, and that before the rest. This function runs in the page.
                        boostDocument: (/** @type {string} */ id) =>
                            /\/(protocol|internals|replay-tools)/.test(id) ? 0.2 :
                            id.startsWith('/docs/') && !id.includes('/reference/') ? 2 : 1
                    }
                }
            }
        }
    }
});
