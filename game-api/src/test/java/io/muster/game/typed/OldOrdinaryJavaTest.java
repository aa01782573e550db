package io.muster.game.typed;

/** The same states in the type of an old jar, whose snapshot has objects only where the slots lose something. */
class OldOrdinaryJavaTest extends OrdinaryJavaTest
{
    @Override
    TypedGameType<Dungeon, Dungeon.Level> dungeon()
    {
        return OldTypes.of(Dungeon.class);
    }
}
