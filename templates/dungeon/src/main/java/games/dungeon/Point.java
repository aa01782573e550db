package games.dungeon;

/** A place in pixels, and the base of all that has a place. Angles are in degrees: 0 is right, and 90 is down. */
class Point
{
    int x;
    int y;

    static Point at(final double x, final double y)
    {
        final Point point = new Point();
        point.x = (int)Math.round(x);
        point.y = (int)Math.round(y);
        return point;
    }

    void moveTo(final Point place)
    {
        x = place.x;
        y = place.y;
    }

    Point towards(final double angle, final double distance)
    {
        return at(x + Math.cos(Math.toRadians(angle)) * distance, y + Math.sin(Math.toRadians(angle)) * distance);
    }

    double distanceTo(final Point other)
    {
        return Math.sqrt((other.x - x) * (other.x - x) + (other.y - y) * (other.y - y));
    }

    int angleTo(final Point other)
    {
        return Math.floorMod(Math.round(Math.toDegrees(Math.atan2(other.y - y, other.x - x))), 360);
    }
}
