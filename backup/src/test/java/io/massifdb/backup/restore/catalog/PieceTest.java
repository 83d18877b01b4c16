package io.massifdb.backup.restore.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PieceTest {
  private static final long MEGABYTE = 1 << 20;

  private static DataFile file(int number, int first, int last, long bytes) {
    return new DataFile(
        "f" + number + ".mbk", 1000, "0".repeat(64), 1, bytes, Key.of(4, first), Key.of(4, last));
  }

  @Test
  void everyKeyOfAFileIsInOnePieceThatListsTheFile() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<DataFile> files = new ArrayList<>();
      for (int i = random.nextInt(40); i > 0; i--) {
        int first = random.nextInt(200);
        int last = first + random.nextInt(1 + random.nextInt(50));
        files.add(file(i, first, last, random.nextLong(4 * MEGABYTE)));
      }
      List<Piece> pieces = Piece.cut(files, List.of(KeySpan.ALL), 2 * MEGABYTE);

      for (DataFile file : files) {
        for (int key = file.first().bytes()[1] & 0xFF;
            key <= (file.last().bytes()[1] & 0xFF);
            key++) {
          Key inside = Key.of(4, key);
          assertThat(pieces)
              .filteredOn(piece -> piece.span().contains(inside))
              .singleElement()
              .matches(piece -> piece.files().contains(file));
        }
      }
      assertThat(pieces).flatMap(Piece::ownFiles).containsExactlyInAnyOrderElementsOf(files);
      assertThat(pieces.stream().mapToLong(piece -> Piece.weight(piece.files())).sum())
          .as("what is read")
          .isLessThanOrEqualTo(2 * Piece.weight(files));
    }
  }

  @Test
  void filesOfOtherTablesAreNotNeeded() {
    List<DataFile> files = List.of(file(1, 0, 9, 1), file(2, 10, 20, 1), file(3, 30, 40, 1));
    KeySpan wanted = new KeySpan(Key.of(4, 20), Key.of(4, 30));
    assertThat(Piece.cut(files, List.of(wanted), MEGABYTE))
        .flatMap(Piece::files)
        .containsExactly(files.get(1));
  }
}
