package io.muster.codecs.generator;

import uk.co.real_logic.sbe.ir.Token;

import java.util.List;

/** Generates the class with the sentence of each refusal code, taken from the descriptions in the schema. */
final class SentencesSource
{
    /** The enum whose descriptions are shown to players. */
    static final String ENUM = "RefusalCode";
    static final String CLASS = "RefusalSentences";

    private SentencesSource()
    {
    }

    /** @param values of the enum. */
    static String of(final List<Token> values)
    {
        return new SourceWriter()
            .line("package %s;", FramesSource.PACKAGE).line("")
            .line("import io.muster.codecs.%s;", ENUM).line("")
            .line("/** The sentences that players receive with refusal codes. Generated from the schema. */")
            .braces("public final class " + CLASS, (it) ->
            {
                it.braces("private " + CLASS + "()", (body) -> { });
                it.line("").line("/** Returns the sentence for a code. */");
                it.braces("public static String of(final " + ENUM + " code)", (body) ->
                    body.choice("return switch (code)", (choice) ->
                    {
                        values.forEach((value) -> choice.line(
                            "case %s -> \"%s\";", value.name(), value.description().replace("\"", "\\\"")));
                        choice.line("default -> \"Unknown reason\";");
                    }));
            })
            .toString();
    }
}
