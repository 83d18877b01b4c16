package io.massifdb.ddl.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DroppedKeysTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 239, 255, 16401, 0xFFFF, 0xFFFFFFFFL})
  void anEntryNamesItsRowsAndIsNoPrefixOfAnother(long id) {
    byte[] table = KeyCodec.tablePrefix(new StorageId(id));
    Key ofTable = DroppedKeys.of(table);
    Key ofIndex = DroppedKeys.of(KeyCodec.indexPrefix(new StorageId(id), id));
    Key ofOlderFormat = Keys.append(CatalogKeys.DROPPED, table);

    assertThat(KeySpan.prefix(ofTable).contains(ofIndex)).isFalse();
    assertThat(ofIndex).isEqualTo(DroppedKeys.ofIndex(new StorageId(id), id));
    assertThat(ofOlderFormat).isEqualTo(Keys.append(CatalogKeys.DROPPED, table));
    assertThat(DroppedKeys.spanOf(ofTable))
        .isEqualTo(DroppedKeys.spanOf(ofOlderFormat))
        .isEqualTo(KeySpan.prefix(new Key(table)));
    assertThat(DroppedKeys.spanOf(ofIndex))
        .isEqualTo(KeySpan.prefix(new Key(KeyCodec.indexPrefix(new StorageId(id), id))));
  }
}
