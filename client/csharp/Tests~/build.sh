#!/usr/bin/env bash
# Builds a copy of the SDK and its driver with the analyzers of .NET, into a folder that has generated types.
# With the second argument "mono", it also builds the driver for Mono. LINT=false leaves the analyzers out.
set -euo pipefail

source="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
out="$1"

mkdir "$out-sdk"
cp -r "$source"/{Runtime,Unity,Samples~,Tests~,Muster.Client.csproj,Directory.Build.props} "$out-sdk"
cp "$out"/*.g.cs "$out-sdk/Tests~"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1 DOTNET_NOLOGO=1
# The compiler ends before its own optimization pays off.
export DOTNET_TieredPGO=0 DOTNET_gcServer=0
export RunAnalyzers="${LINT:-true}"
dotnet build "$out-sdk/Tests~" --disable-build-servers --output "$out"
if [[ "${2:-}" == mono ]]
then
    dotnet build "$out-sdk/Tests~" --disable-build-servers --output "$out/mono" -p:ForMono=true
fi

dotnet "$out/Muster.Driver.dll" --storage "$source/../releases"
