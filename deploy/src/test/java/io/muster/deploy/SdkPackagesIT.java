package io.muster.deploy;

import io.muster.node.BuildVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The packages of the archive, as dependencies of programs that know nothing else of Muster. */
@Tag("packages")
@Tag("clusterless")
class SdkPackagesIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldBuildACloneWithTheLineEndsOfWindowsAndAClientOfTheSdkForJava() throws IOException
    {
        shell("\"$MUSTER/muster\" new my-game && cd my-game && git init -q && git add . && " +
            "git -c user.name=a -c user.email=a@example.com commit -qm new && cd .. && " +
            "git -c core.autocrlf=true clone -q my-game clone");
        final Path pom = folder.resolve("clone/pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("</repositories>", "<repository><id>archive</id><url>" +
            Archive.ROOT.resolve("sdk/maven").toUri() + "</url></repository></repositories>").replace("</dependencies>",
            "<dependency><groupId>io.muster</groupId><artifactId>muster-client</artifactId><version>" +
            BuildVersion.NAME + "</version><scope>test</scope></dependency></dependencies>"));
        Files.writeString(folder.resolve("clone/src/test/java/Hello.java"),
            "class Hello { io.muster.client.Player player; io.muster.codecs.RefusalCode code; }");

        shell("cd clone && ./mvnw -q -B package -Dmaven.repo.local=../m2" +
            " -Dmaven.repo.local.tail=\"$HOME/.m2/repository\"");

        assertTrue(Files.exists(folder.resolve("clone/target/my-game.jar")));
        assertEquals("5", shell("cd clone && git ls-files lib | wc -l").strip());
    }

    @Test
    void shouldCheckAndRunAProgramInTypeScript() throws IOException
    {
        Execution.assumeInstalled("npm");
        Files.writeString(folder.resolve("package.json"), "{ \"type\": \"module\" }");
        Files.writeString(folder.resolve("hello.ts"), """
            import { Refusal, type Client } from '@muster/client';
            import { SENTENCES } from '@muster/client/sentences';
            export const nameOf = (client: Client): string => client.name;
            console.log(SENTENCES[new Refusal('NONE').code]);
            """);

        assertTrue(shell("npm install --prefer-offline --no-audit --no-fund \"$MUSTER\"/sdk/*.tgz typescript@5.9.3 &&" +
            " npx tsc --strict --noUncheckedIndexedAccess --target es2022 --module nodenext hello.ts && node hello.js")
            .endsWith("Nothing was refused"));
    }

    @Test
    void shouldRunAProgramInCSharp() throws IOException
    {
        Execution.assumeInstalled("dotnet");
        Files.writeString(folder.resolve("Hello.cs"), "System.Console.WriteLine(typeof(Muster.MusterClient).Name);");
        Files.writeString(folder.resolve("Hello.csproj"), """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType><TargetFramework>net8.0</TargetFramework><UseAppHost>false</UseAppHost>
                <RestoreSources>$(MUSTER)/sdk</RestoreSources><RestorePackagesPath>got</RestorePackagesPath>
                <NuGetAudit>false</NuGetAudit>
              </PropertyGroup>
              <ItemGroup><PackageReference Include="Muster.Client" Version="%s" /></ItemGroup>
            </Project>
            """.replace("%s", BuildVersion.NAME));

        assertTrue(shell("export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1; " +
            "dotnet build --disable-build-servers -o out && dotnet out/Hello.dll").endsWith("MusterClient"));
    }

    @Test
    void shouldHaveTheWholePackageForUnity() throws IOException
    {
        assertEquals("", Execution.of("diff", "-r", "-x", "Tests~", "-x", "Build~", "../client/csharp",
            Archive.path("client/csharp")).requireSuccess());
    }

    private String shell(final String commands) throws IOException
    {
        return Execution.of(Map.of("MUSTER", Archive.ROOT.toString(), "FOLDER", folder.toString()),
            List.of("sh", "-c", "cd \"$FOLDER\" && " + commands)).requireSuccess();
    }
}
