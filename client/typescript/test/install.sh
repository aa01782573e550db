#!/usr/bin/env bash
# Checks and packs a copy of the SDK, and installs it with the scenarios into a folder that has generated types.
set -euo pipefail

source="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
app="$1"
gzipped_max=34000

mkdir -p "$app-sdk/typescript"
cd "$app-sdk/typescript"
cp -r "$source"/{src,plain,test,README.md,package.json,package-lock.json,tsconfig.json,eslint.config.js} .
# This also builds the SDK, by its script "prepare".
npm ci --prefer-offline --no-audit --no-fund
PATH="$PWD/node_modules/.bin:$PATH"
if [[ "${LINT:-true}" == true ]]
then
    npm run --silent lint
    # The library for Unity's web builds, with a name in place of the macro of Emscripten.
    sed 's/{{{.*}}}/callback/' "$source/../csharp/Unity/WebGL/Muster.jslib" |
        eslint --stdin --stdin-filename Muster.js --rule 'no-var: off'
fi
node --no-warnings test/versions.mjs
node --no-warnings test/connection.mjs
node --no-warnings test/values.mjs
node --no-warnings test/storage.mjs "$source/../releases"

npm run --silent bundle
for bundle in bundle/muster-client.{js,d.ts} bundle/sentences.js ../src/main/js/player.mjs
do
    cmp "$bundle" "$source/$bundle" ||
        { echo "$bundle is out of date: run 'npm run bundle' in client/typescript"; exit 1; }
done
gzipped="$(gzip < bundle/muster-client.js | wc -c)"
echo "the SDK has $gzipped of at most $gzipped_max bytes, minified and gzipped"
((gzipped <= gzipped_max))

# Some versions of npm run "prepare" again in spite of --ignore-scripts.
npm pkg delete scripts.prepare
npm pack --silent --pack-destination "$app"
cp test/*.mjs test/usage.ts test/page.html "$app"
cd "$app"
echo '{ "type": "module" }' > package.json
npm install --offline --no-audit --no-fund ./muster-client-*.tgz
tsc --strict --target es2022 --module nodenext --skipDefaultLibCheck ./*.ts
