package io.muster.server.project;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.platform.Platform;
import io.muster.node.settings.Settings;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the scripts of a project's page: {@code build} bundles it, and {@code dev} also serves it. */
public final class PageTools implements AutoCloseable
{
    private static final long READY_MS = 60_000;
    private static final String URL = "MUSTER_URL";
    private static final String HOST = "127.0.0.1";
    private static final List<String> LISTS = List.of("package.json", "package-lock.json");
    private static final String INSTALLED = "node_modules/.package-lock.json";

    /** The time of each list at the last run of npm. */
    private final Map<String, Long> triedMs = new HashMap<>();
    private final Path folder;
    private int port;
    private volatile Process process;

    public PageTools(final Path folder)
    {
        this.folder = folder;
    }

    /** A project may have its client elsewhere. */
    public boolean exists()
    {
        return Files.exists(folder.resolve("package.json"));
    }

    public Path typesFolder()
    {
        return folder.resolve("src/generated");
    }

    /** True if the packages are missing, or older than a list of them, as after a teammate has added one. */
    public boolean needsInstall()
    {
        final long installedMs = folder.resolve(INSTALLED).toFile().lastModified();
        return LISTS.stream().anyMatch((list) ->
        {
            final long changedMs = folder.resolve(list).toFile().lastModified();
            return changedMs > installedMs && changedMs != triedMs.getOrDefault(list, 0L);
        });
    }

    /** Installs the packages of the page if it {@link #needsInstall}. A failure is not repeated for the same lists. */
    public void install()
    {
        if (needsInstall())
        {
            final boolean hadPackages = Files.exists(folder.resolve(INSTALLED));
            System.out.println("Installing the packages of the page ...");
            final int status = start(npm("install", "--prefer-offline", "--no-audit", "--no-fund", "--loglevel=error"))
                .onExit().join().exitValue();
            LISTS.forEach((list) -> triedMs.put(list, folder.resolve(list).toFile().lastModified()));
            if (status == 0)
            {
                folder.resolve(INSTALLED).toFile().setLastModified(System.currentTimeMillis());
            }
            else if (hadPackages)
            {
                Settings.printWarning(ErrorCode.BUILD_FAILED.code() + " npm install has failed in " + folder +
                    "; the page keeps the packages that it has");
            }
            else
            {
                throw ErrorCode.BUILD_FAILED.exception("npm install has failed in " + folder);
            }
        }
    }

    /**
     * Returns the address for a build: that of the variable MUSTER_URL, or none for a page that connects to its origin.
     *
     * @param sessionUrl for any other page; may be empty.
     */
    String urlOfBuild(final String sessionUrl) throws IOException
    {
        final StringBuilder sources = new StringBuilder();
        for (final Path file : ProjectBuild.files(folder.resolve("src")))
        {
            sources.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        final boolean needsUrl = sources.indexOf(URL) >= 0 && sources.indexOf("location.origin") < 0;
        final String url = System.getenv().getOrDefault(URL, needsUrl ? sessionUrl : "");
        if (needsUrl && url.isEmpty())
        {
            throw ErrorCode.BUILD_FAILED.exception("the page needs the address of the server in the variable " + URL);
        }
        return url;
    }

    /** Checks the types of the page, and bundles it into its folder {@code public}. */
    void build(final String sessionUrl)
    {
        final ProcessBuilder command = npm("run", "--silent", "build");
        command.environment().put(URL, sessionUrl);
        if (start(command).onExit().join().exitValue() != 0)
        {
            throw ErrorCode.BUILD_FAILED.exception("`npm run build` has failed in " + folder);
        }
    }

    /** The input of the script is a pipe from this process, so esbuild ends with it. */
    public void start(final int onPort, final String sessionUrl)
    {
        port = onPort;
        if (isListening())
        {
            throw ErrorCode.PORTS_TAKEN.exception("port " + port + " is in use; choose another --first-port");
        }
        final ProcessBuilder command = npm("run", "--silent", "dev");
        command.environment().put("PORT", String.valueOf(port));
        command.environment().put(URL, sessionUrl);
        process = start(command);
    }

    /** Returns the address of the page as soon as it is served. */
    public String awaitUrl()
    {
        if (!Await.within(READY_MS, () -> !process.isAlive() || isListening()) || !process.isAlive())
        {
            throw ErrorCode.BUILD_FAILED.exception("`npm run dev` in " + folder + " does not serve port " + port);
        }
        return "http://" + HOST + ":" + port + "/";
    }

    private boolean isListening()
    {
        try (Socket socket = new Socket(HOST, port))
        {
            return socket.isConnected();
        }
        catch (final IOException notYet)
        {
            return false;
        }
    }

    private ProcessBuilder npm(final String... arguments)
    {
        final ProcessBuilder command = new ProcessBuilder(Platform.tool("npm").map(Path::toString).orElse("npm"))
            .directory(folder.toFile())
            .redirectOutput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT);
        command.command().addAll(List.of(arguments));
        return command;
    }

    private static Process start(final ProcessBuilder command)
    {
        try
        {
            return Preflight.start(command);
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.BUILD_FAILED,
                "the page needs Node.js with npm on the PATH; --no-page runs the game without the page");
        }
    }

    @Override
    public void close()
    {
        if (process != null)
        {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
