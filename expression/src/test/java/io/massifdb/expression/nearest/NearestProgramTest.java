package io.massifdb.expression.nearest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.massifdb.expression.nearest.Candidates.Candidate;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestProgramTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private float[] around(float[] centre, double spread) {
    float[] point = centre.clone();
    for (int i = 0; i < point.length; i++) {
      point[i] += (float) (spread * random.nextGaussian());
    }
    return point;
  }

  /// Embeddings of some models lie close together and far from the origin.
  @ParameterizedTest
  @CsvSource({"L2, 33, 1", "L2, 384, 1", "L2, 384, 1000", "INNER_PRODUCT, 100, 1", "L2, 4000, 1"})
  void codesScoreNearlyAsTheirPoints(Nearness nearness, int dimensions, double offset) {
    float[] centroid = around(new float[dimensions], offset);
    float[] query = around(centroid, 1);
    Candidate cell = new Candidate(nearness.score(query, centroid), Key.of(7));
    ScanEvaluator.Evaluation evaluation =
        NearestProgram.begin(new NearestProgram(nearness, query, 50, List.of(cell)).encode());
    List<float[]> points = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      points.add(around(centroid, 1));
      evaluation.accept(Key.of(7, i).bytes(), PointCodes.inCell(points.get(i), centroid));
    }
    Candidates best = new Candidates(50);
    best.addOutput(evaluation.finish());

    assertThat(best.bestFirst()).hasSize(50);
    for (Candidate found : best.bestFirst()) {
      float[] point = points.get(found.key().bytes()[1]);
      // The scores of the points differ by about three times this.
      assertThat(found.score())
          .isCloseTo(nearness.score(query, point), within((float) Math.sqrt(dimensions)));
    }
  }

  @Test
  void storedCodesKeepTheirBytes() {
    float[] point = new float[33];
    for (int i = 0; i < point.length; i++) {
      point[i] = i % 16;
    }
    assertThat(HexFormat.of().formatHex(PointCodes.inCell(point, new float[33])))
        .isEqualTo(
            "00000000"
                + "0000803f"
                + "00001b45"
                + "50fa940e"
                + "610ba50f"
                + "721cb600"
                + "832dc700"
                + "943ed800");
  }

  @Test
  void aDamagedEntryFailsTheScan() {
    ScanEvaluator.Evaluation evaluation =
        NearestProgram.begin(new NearestProgram(Nearness.L2, new float[40], 1, List.of()).encode());
    assertThatThrownBy(() -> evaluation.accept(new byte[1], new byte[5]))
        .isInstanceOf(ScanEvaluator.ProgramFailure.class);
  }
}
