package io.muster.server.page;

import io.vertx.core.http.MimeMapping;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The type of a file, by its path. */
final class FileTypes
{
    private static final String BYTES = "application/octet-stream";

    /** The types that Vert.x lacks, by extension. */
    private static final Map<String, String> FURTHER = Map.ofEntries(
        Map.entry("apng", "image/apng"),
        Map.entry("avif", "image/avif"),
        Map.entry("br", BYTES),
        Map.entry("cjs", "text/javascript"),
        Map.entry("data", BYTES),
        Map.entry("glb", "model/gltf-binary"),
        Map.entry("gltf", "model/gltf+json"),
        Map.entry("gz", BYTES),
        Map.entry("jxl", "image/jxl"),
        Map.entry("ktx2", "image/ktx2"),
        Map.entry("map", "application/json"),
        Map.entry("mem", BYTES),
        Map.entry("opus", "audio/ogg"),
        Map.entry("pck", BYTES),
        Map.entry("unityweb", BYTES),
        Map.entry("vtt", "text/vtt"),
        Map.entry("webmanifest", "application/manifest+json"));

    private static final Pattern COMPRESSIBLE_TYPE = Pattern.compile("text/.*|.*[/+](json|xml|wasm)");
    private static final Pattern COMPRESSIBLE_NAME = Pattern.compile(
        "(?s).*\\.(data|pck|mem|bin|glb|obj|ttf|otf|wav|ico|bmp|dll|dat|atlas|fnt|tmx|glsl|wgsl|" +
        "arcd\\d*|bundle|unity3d|skel|tmj|tsj|ldtk|fbx|babylon|hdr|dds|stl|ply|vox)");
    /** Most other types have extensions that also end names and addresses, such as {@code .org} and {@code .com}. */
    private static final Pattern ASSET_TYPE = Pattern.compile("(image|audio|video|font|model)/.*|.*font.*|" +
        ".*[/+](html|css|javascript|plain|json|xml|wasm|zip|pdf|octet-stream)");
    private static final Pattern DOWNLOAD_NAME = Pattern.compile("(?s).*\\.(apk|dmg|exe|jar|msi|7z|tar)");

    private FileTypes()
    {
    }

    /** Returns the value of {@code Content-Type}. */
    static String typeOf(final String path)
    {
        final String type = lookUp(nameOf(path)).orElse(BYTES);
        return type.startsWith("text/") ? type + "; charset=utf-8" : type;
    }

    /** True if files of this type usually shrink. */
    static boolean isCompressible(final String path)
    {
        return COMPRESSIBLE_NAME.matcher(nameOf(path)).matches() ||
            lookUp(nameOf(path)).filter(COMPRESSIBLE_TYPE.asMatchPredicate()).isPresent();
    }

    /** True if a path ends with the extension of a type that pages have. */
    static boolean hasKnownExtension(final String path)
    {
        return DOWNLOAD_NAME.matcher(nameOf(path)).matches() ||
            lookUp(nameOf(path)).filter(ASSET_TYPE.asMatchPredicate()).isPresent();
    }

    private static Optional<String> lookUp(final String name)
    {
        if (!name.contains("."))
        {
            return Optional.ofNullable(name.equals("apple-app-site-association") ? "application/json" : null);
        }
        final String extension = name.substring(name.lastIndexOf('.') + 1);
        return Optional.ofNullable(FURTHER.getOrDefault(extension, MimeMapping.mimeTypeForExtension(extension)));
    }

    private static String nameOf(final String path)
    {
        return path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }
}
