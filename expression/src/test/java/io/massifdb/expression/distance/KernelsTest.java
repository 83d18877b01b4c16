package io.massifdb.expression.distance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The kernels are right, and give the same bits in whichever JVM they run.
class KernelsTest {
  private static final int LENGTH_MAX = 130;
  private static final float[] A = floats(1);
  private static final float[] B = floats(2);

  /// Stored distances must stay valid, so this number changes only if the test's data do.
  private static final int DIGEST = 2_074_414_657;

  private static float[] floats(long seed) {
    Random random = new Random(seed);
    float[] floats = new float[LENGTH_MAX + 3];
    for (int i = 0; i < floats.length; i++) {
      floats[i] = Math.scalb(random.nextFloat() - 0.5f, random.nextInt(4));
    }
    return floats;
  }

  /// The floats begin at an odd offset, as they may in a batch.
  private static byte[] bytes(float[] floats) {
    ByteBuffer bytes =
        ByteBuffer.allocate(1 + floats.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put((byte) 0).asFloatBuffer().put(floats);
    return bytes.array();
  }

  private static float[] results(Kernels kernels, int length) {
    byte[] a = bytes(A);
    byte[] b = bytes(B);
    return new float[] {
      kernels.dot(A, 1, B, 3, length),
      kernels.squaredL2(A, 1, B, 3, length),
      kernels.l1(A, 1, B, 3, length),
      kernels.dot(a, 5, b, 13, length),
      kernels.squaredL2(a, 5, b, 13, length),
      kernels.l1(a, 5, b, 13, length)
    };
  }

  private static int digest(Kernels kernels) {
    int digest = 0;
    for (int length = 0; length <= LENGTH_MAX; length++) {
      digest = digest * 31 + Arrays.hashCode(results(kernels, length));
    }
    return digest;
  }

  private static void assertNibbles(Kernels kernels) {
    Random random = new Random(3);
    for (int words = 1; words <= 50; words++) {
      int[] weights = random.ints(8L * words, -100_000, 100_000).toArray();
      byte[] nibbles = new byte[1 + 4 * words];
      random.nextBytes(nibbles);
      ByteBuffer packed = ByteBuffer.wrap(nibbles).order(ByteOrder.LITTLE_ENDIAN);
      int expected = 0;
      for (int i = 0; i < weights.length; i++) {
        expected += weights[i] * ((packed.getInt(1 + 4 * (i % words)) >> (4 * (i / words))) & 15);
      }
      if (kernels.dotNibbles(weights, nibbles, 1) != expected) {
        throw new AssertionError("wrong sum of " + words + " words");
      }
    }
  }

  @Test
  void sumsAreThoseOfTheirDefinitions() {
    double[] expected = new double[3];
    for (int length = 0; length < LENGTH_MAX; length++) {
      float[] results = results(Kernels.plain(), length);
      for (int i = 0; i < expected.length; i++) {
        assertThat((double) results[i]).isCloseTo(expected[i], within(1e-3));
        assertThat(results[i + 3]).isEqualTo(results[i]);
      }
      double a = A[length + 1];
      double b = B[length + 3];
      expected[0] += a * b;
      expected[1] += (a - b) * (a - b);
      expected[2] += Math.abs(a - b);
    }
    assertNibbles(Kernels.plain());
    assertThat(digest(Kernels.plain())).isEqualTo(DIGEST);
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx64m, false",
    "--limit-modules=java.base, false",
    "--add-modules=jdk.incubator.vector, true",
    "--add-modules=jdk.incubator.vector -XX:MaxVectorSize=16, true",
    "--add-modules=jdk.incubator.vector -XX:TieredStopAtLevel=1, false",
    "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED, true"
  })
  void aJvmUsesVectorInstructionsIfItCan(String options, boolean expected, @TempDir Path directory)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Child.class.getName()));
    Path log = directory.resolve("log");
    Process child =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(child.waitFor(Duration.ofMinutes(1))).isTrue();
    } finally {
      child.destroyForcibly();
    }
    String output = Files.readString(log);
    assertThat(output.lines()).contains(expected + " " + DIGEST);
    assertThat(output.contains("WARNING")).as(output).isEqualTo(options.contains("--add-modules"));
  }

  static final class Child {
    static void main() {
      assertNibbles(Kernels.best());
      System.out.println(Kernels.best().usesVectorInstructions() + " " + digest(Kernels.best()));
    }
  }
}
