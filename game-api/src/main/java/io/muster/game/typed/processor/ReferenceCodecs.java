package io.muster.game.typed.processor;

import io.muster.game.typed.Entities;
import io.muster.game.typed.IdIn;
import io.muster.game.typed.wire.Shape;

import java.util.List;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

/**
 * Generates the codecs of references to entities, which travel as ids. Their methods find the entities through the
 * state that the thread is writing or reading.
 */
final class ReferenceCodecs
{
    private final Codecs codecs;
    private final TypeMirror state;

    /** The name of the constant with that state; null without references. */
    private String root;

    ReferenceCodecs(final Codecs codecs, final TypeMirror state)
    {
        this.codecs = codecs;
        this.state = state;
    }

    Codec of(final TypeMirror type, final Site site)
    {
        final IdIn mark = site.variable().getAnnotation(IdIn.class);
        final List<VariableElement> found = ObjectCodecs.fieldsOf((TypeElement)((DeclaredType)state).asElement())
            .stream().filter((it) -> holds(it.asType(), type) && it.getAnnotation(IdIn.class) == null &&
            (mark == null || it.getSimpleName().contentEquals(mark.value()))).toList();
        site.require(found.size() == 1 && site.isInState(), mark == null ?
            type + " contains itself; keep it in Entities of the state, and refer to it with @IdIn" :
            "@IdIn is for the state, which needs a field " + mark.value() + " with Entities of " + type);
        root = root != null ? root : codecs.source.constant("ThreadLocal<" + state + ">", "new ThreadLocal<>()");
        final String entities = root + ".get()." + FieldAccess.of(found.get(0)).read();
        return codecs.source.add(site, type, Shape.OPTIONAL + " int 0 " + Integer.MAX_VALUE,
            "LargeFields.putReference(" + entities + ", v, s, at);",
            "return LargeFields.getReference(" + entities + ", " + type + ".class, s, at);");
    }

    private boolean holds(final TypeMirror field, final TypeMirror entity)
    {
        final Types types = codecs.environment.getTypeUtils();
        return entity instanceof DeclaredType && field instanceof DeclaredType it &&
            it.asElement().toString().equals(Entities.class.getName()) && it.getTypeArguments().stream()
            .anyMatch((element) -> types.isSubtype(entity, element) || types.isSubtype(element, entity));
    }

    /** Returns statements that let references find the variable {@code state} while a statement runs. */
    String around(final String statement, final int passes)
    {
        return root == null ? statement : "Codecs." + root + ".set(state); try { " + (statement + " ").repeat(passes) +
            "} finally { Codecs." + root + ".set(null); }";
    }
}
