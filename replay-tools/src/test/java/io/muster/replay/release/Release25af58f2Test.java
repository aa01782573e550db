package io.muster.replay.release;

class Release25af58f2Test extends ReleaseContract
{
    @Override
    String commit()
    {
        return "25af58f2";
    }
}
