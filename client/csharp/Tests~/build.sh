#!/usr/bin/env bash
# Builds a copy of the SDK and its driver with the analyzers of .NET, into a folder that has the types of Tavern.
set -euo pipefail

source="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
out="$1"

mkdir "$out-sdk"
cp -r "$source"/{Runtime,Tests~,Muster.Client.csproj,Directory.Build.props} "$out-sdk"
cp "$out"/*.g.cs "$out-sdk/Tests~"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1 DOTNET_NOLOGO=1
dotnet build "$out-sdk/Tests~" --disable-build-servers --output "$out"
