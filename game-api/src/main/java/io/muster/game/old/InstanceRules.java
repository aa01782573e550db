package io.muster.game.old;

import io.muster.game.Player;
import io.muster.game.Stage;

import java.util.Map;

/**
 * The number of the rules under which an instance began, which its stage has. Journals and seeds carry the number, and
 * users never see it. It is the feature level at the start, so each node that may continue the instance knows these
 * rules. To change a step of instances, add the former behaviour as an {@link OldInstanceRule}.
 */
public interface InstanceRules
{
    /** The rules of a rehearsal, and of a new instance in a cluster that is finalized. */
    int NEWEST = 8;

    /** The first number that journals carry. For earlier rules they have 0, and the key of the instance tells them. */
    int FIRST_RECORDED = 7;

    int rules();

    /** Returns the interface that has a method which a stored version calls. Names have the form of class files. */
    static String ownerOf(final String owner, final String method, final String descriptor)
    {
        final boolean hasMoved = owner.equals("io/muster/game/Stage") &&
            (method.matches("featureLevel|exactFeatureLevel") || method.equals("transfer") && descriptor.endsWith("J"));
        return hasMoved ? "io/muster/game/old/InstanceRules" : owner;
    }

    /** For a stored version, which calls this method on its {@link Stage}. */
    default int featureLevel()
    {
        return Math.min(6, rules());
    }

    /** Likewise. */
    default int exactFeatureLevel()
    {
        return Math.min(7, rules());
    }

    /** Likewise. */
    default long transfer(
        final Player from, final Player to, final String asset, final long amount, final String reason)
    {
        return ((Stage)this).trade(from, Map.of(asset, amount), to, Map.of(), reason);
    }

    /** Returns the number for the journal of an instance. */
    static short recordedOf(final Stage stage)
    {
        final int rules = ((InstanceRules)stage).rules();
        return (short)(rules < FIRST_RECORDED ? 0 : rules);
    }

    /** Returns the rules for the number of a journal. Instances have had a key for their random numbers since 6. */
    static int ofRecorded(final int recorded, final boolean hasKey)
    {
        if (recorded >= FIRST_RECORDED)
        {
            return recorded;
        }
        return hasKey ? 6 : 5;
    }
}
