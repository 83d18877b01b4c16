package io.massifdb.expression.datatype.cube;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.real;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.FunctionRegistry;
import java.nio.ByteBuffer;
import java.nio.DoubleBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions of `earthdistance`. A place is a point in metres from the centre of a sphere.
///
/// Their signatures name `cube`, since the domain `earth` has another oid in each database. They
/// check its constraints themselves. `StrictMath` gives every node the same terms for an index.
public final class EarthFunctions {
  private static final double RADIUS_METRES = 6_378_168;
  private static final double RADIUS_MILES = 3958.747716;
  private static final double RADIANS_PER_DEGREE = Math.PI / 180;
  private static final Cube CENTRE = new Cube(Cube.point(0));

  private EarthFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.lax("earth() float8", (_, _) -> RADIUS_METRES);
    registry.strict("sec_to_gc(float8) float8", (a, _) -> arc(real(a, 0)));
    registry.strict("gc_to_sec(float8) float8", (a, _) -> chord(real(a, 0)));
    registry.strict("ll_to_earth(float8,float8) cube", (a, _) -> at(real(a, 0), real(a, 1)));
    registry.strict(
        "latitude(cube) float8",
        (a, _) ->
            StrictMath.asin(Math.clamp(place(a, 0).low(2) / RADIUS_METRES, -1, 1))
                / RADIANS_PER_DEGREE);
    registry.strict(
        "longitude(cube) float8",
        (a, _) -> {
          Cube place = place(a, 0);
          return StrictMath.atan2(place.low(1), place.low(0)) / RADIANS_PER_DEGREE;
        });
    registry.strict(
        "earth_distance(cube,cube) float8", (a, _) -> arc(place(a, 0).distance(place(a, 1))));
    registry.strict(
        "earth_box(cube,float8) cube", (a, _) -> place(a, 0).enlarged(chord(real(a, 1)), 3));
    for (String name : List.of("geo_distance", "<@>")) {
      registry.strict(name + "(point,point) float8", (a, _) -> miles(bytes(a, 0), bytes(a, 1)));
    }
  }

  private static Cube place(@Nullable Object[] a, int index) {
    return requirePlace(CubeFunctions.cube(a, index));
  }

  private static Cube requirePlace(Cube cube) {
    require(cube.dimensions() <= 3, "not_3d");
    require(cube.isPoint(), "not_point");
    require(Math.abs(cube.distance(CENTRE) / RADIUS_METRES - 1) < 1e-6, "on_surface");
    return cube;
  }

  private static void require(boolean holds, String constraint) {
    if (!holds) {
      throw new SqlException(
          SqlState.CHECK_VIOLATION,
          "value for domain earth violates check constraint \"" + constraint + "\"");
    }
  }

  private static byte[] at(double latitude, double longitude) {
    if (Double.isInfinite(latitude) || Double.isInfinite(longitude)) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "input is out of range");
    }
    double north = latitude * RADIANS_PER_DEGREE;
    double east = longitude * RADIANS_PER_DEGREE;
    double fromAxis = RADIUS_METRES * StrictMath.cos(north);
    byte[] place =
        Cube.point(
            fromAxis * StrictMath.cos(east),
            fromAxis * StrictMath.sin(east),
            RADIUS_METRES * StrictMath.sin(north));
    requirePlace(new Cube(place));
    return place;
  }

  /// The length of the great circle over a straight line. NaN counts as the greatest number.
  private static double arc(double chord) {
    double sine = chord / (2 * RADIUS_METRES);
    return chord < 0
        ? 0
        : sine <= 1 ? 2 * RADIUS_METRES * StrictMath.asin(sine) : Math.PI * RADIUS_METRES;
  }

  private static double chord(double arc) {
    return arc < 0
        ? 0
        : arc / RADIUS_METRES <= Math.PI
            ? 2 * RADIUS_METRES * StrictMath.sin(arc / (2 * RADIUS_METRES))
            : 2 * RADIUS_METRES;
  }

  /// The haversine formula, for points of longitude and latitude in degrees.
  private static double miles(byte[] from, byte[] to) {
    double[] one = radians(from);
    double[] other = radians(to);
    double east = Math.abs(one[0] - other[0]);
    double acrossEast = StrictMath.sin((east > Math.PI ? Math.TAU - east : east) / 2);
    double acrossNorth = StrictMath.sin(Math.abs(one[1] - other[1]) / 2);
    double sine =
        Math.sqrt(
            acrossNorth * acrossNorth
                + StrictMath.cos(one[1]) * StrictMath.cos(other[1]) * acrossEast * acrossEast);
    return 2 * RADIUS_MILES * StrictMath.asin(Math.min(sine, 1));
  }

  private static double[] radians(byte[] point) {
    DoubleBuffer degrees = ByteBuffer.wrap(point).asDoubleBuffer();
    return Cube.corner(2, i -> degrees.get(i) / 360 * Math.TAU);
  }
}
