// Builds the manual as a site: node build.js REPOSITORY SITE. Maven runs a copy of this folder in deploy/target.
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Application } from 'typedoc';
import { build } from 'vitepress';
import { describeAddon } from './gdscript.js';
import { collectPages } from './pages.js';

const [root, site] = process.argv.slice(2).map((path) => resolve(path));
const pages = resolve('pages');

async function describeTypeScript()
{
    const typedoc = await Application.bootstrap({
        entryPoints: [join(root, 'client/typescript/src/index.ts')],
        tsconfig: join(root, 'client/typescript/tsconfig.json'),
        name: 'Muster: SDK for TypeScript',
        readme: 'none',
        disableSources: true,
        excludePrivate: true,
        excludeInternal: true,
        validation: false,
        logLevel: 'Warn'
    });
    const project = await typedoc.convert();
    if (!project)
    {
        throw new Error('TypeDoc cannot read the SDK for TypeScript');
    }
    await typedoc.generateDocs(project, join(site, 'api/typescript'));
}

function describeCSharp()
{
    const settings = `PROJECT_NAME = "Muster: SDK for C#"
        INPUT = Runtime Unity
        RECURSIVE = YES
        EXTRACT_ALL = YES
        HIDE_UNDOC_CLASSES = YES
        EXTRACT_STATIC = YES
        # Doxygen loses its place at a constructor with an expression as its body.
        INPUT_FILTER = "sed -E 's/(: base[(].*[)]) => .*;/\\1 {}/'"
        CASE_SENSE_NAMES = NO
        SHOW_FILES = NO
        SHOW_USED_FILES = NO
        FULL_PATH_NAMES = NO
        GENERATE_TREEVIEW = YES
        CLASS_GRAPH = NO
        HAVE_DOT = NO
        GENERATE_LATEX = NO
        QUIET = YES
        WARN_LOGFILE = "${resolve('doxygen.log')}"
        HTML_OUTPUT = "${join(site, 'api/csharp')}"`;
    execFileSync('doxygen', ['-'], { cwd: join(root, 'client/csharp'), input: settings, stdio: ['pipe', 1, 2] });
}

rmSync(pages, { recursive: true, force: true });
collectPages(root, pages);
writeFileSync(join(pages, 'godot-api.md'), describeAddon(join(root, 'client/godot/addons/muster')));
await build('.', { outDir: site });
cpSync(join(root, 'game-api/target/reports/apidocs'), join(site, 'api/game'), { recursive: true });
cpSync(join(root, 'client/target/reports/apidocs'), join(site, 'api/java'), { recursive: true });
await describeTypeScript();
describeCSharp();
