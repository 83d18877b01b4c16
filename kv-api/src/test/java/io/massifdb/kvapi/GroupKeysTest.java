package io.massifdb.kvapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GroupKeysTest {
  @Test
  void aGroupBeginsWithItsNumberAboveTheTableId() {
    assertThat(GroupKeys.span(1).start()).isEqualTo(Key.of(243, 0x40, 0, 0, 0));
    assertThat(GroupKeys.span(3).end()).isEqualTo(Key.of(244, 1, 0, 0, 0, 0));
    assertThat(GroupKeys.group(Key.of(243, 0x3F, 0xFF, 0xFF, 0xFF, 1))).isEqualTo(GroupKeys.NONE);
    assertThat(GroupKeys.group(Key.of(243, 0x40, 0, 0, 77, 1))).isEqualTo(1);
  }

  @Test
  void onlyTheEndsOfGroupsAreEdges() {
    for (long group : new long[] {1, 3, 4, 1023, 1024, GroupKeys.LAST_GROUP}) {
      KeySpan span = GroupKeys.span(group);
      assertThat(GroupKeys.isEdge(span.start())).isTrue();
      assertThat(GroupKeys.isEdge(span.end())).isTrue();
      assertThat(GroupKeys.isEdge(span.start().next())).isFalse();
    }
    assertThat(GroupKeys.isEdge(Keys.TABLES_START)).isFalse();
  }

  @Test
  void everyKeyLiesInTheSpanOfItsGroup() {
    Random random = new Random(1);
    for (int i = 0; i < 100_000; i++) {
      byte[] bytes = new byte[11];
      bytes[0] = (byte) (242 + random.nextInt(7));
      for (int at = 1; at < bytes.length; at++) {
        bytes[at] = random.nextBoolean() ? 0 : (byte) random.nextInt(256);
      }
      Key key = new Key(Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length)));
      long group = GroupKeys.group(key);
      assertThat(
              group == GroupKeys.NONE
                  ? !GroupKeys.ALL.contains(key)
                  : GroupKeys.span(group).contains(key))
          .as("%s", key)
          .isTrue();
    }
  }
}
