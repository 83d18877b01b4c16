package io.massifdb.expression.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// These bytes lie in data directories. A change needs a format version:
/// docs/internals/formats/rows.md.
class StoredFormsTest {
  @Test
  void valuesKeepTheirBytes() {
    assertThat(
            List.of(
                value(TypeKind.VARBIT, "101010101"),
                value(TypeKind.INT4RANGE, "[1,5]"),
                value(TypeKind.NUMMULTIRANGE, "{[1.5,2],(3,)}"),
                value(TypeKind.MONEY, "-12.5"),
                value(TypeKind.PATH, "[(1,2)]"),
                value(TypeKind.MACADDR8, "01:02:03:04:05:06"),
                value(TypeKind.XML, "<a/>"),
                value(TypeKind.CITEXT, "Äb")))
        .containsExactly(
            "03aa8007",
            "0302020c",
            "0b0603011e03000410030006",
            "c313",
            "1500000000013ff00000000000004000000000000000",
            "08010203fffe040506",
            "043c612f3e",
            "03c38462");
  }

  @Test
  void keysKeepTheirBytes() {
    assertThat(
            List.of(
                key(TypeKind.VARBIT, "101"),
                key(TypeKind.INT4RANGE, "[1,)"),
                key(TypeKind.INT4RANGE, "empty"),
                key(TypeKind.CITEXT, "Äb")))
        .containsExactly(
            "013130310001", "0102018000ff00ff01010300ff0001", "0100ff0001", "01c3a4620001");
  }

  @Test
  void embeddingsKeepTheirBytes() {
    assertThat(
            List.of(
                value(TypeKind.VECTOR, "[1,-2.5]"),
                value(TypeKind.HALFVEC, "[1,-2.5]"),
                key(TypeKind.VECTOR, "[1.1,-2.5]"),
                key(TypeKind.HALFVEC, "[-0,-2.5]")))
        .containsExactly(
            "080000803f000020c0", "04003c00c1", "01bf8ccccd3fdfffff0001", "018000ff3eff0001");
  }

  @Test
  void cubesAndIntegerQueriesKeepTheirBytes() {
    assertThat(value(TypeKind.CUBE, "(1),(-2)"))
        .isEqualTo("14" + "00000001" + "3ff0000000000000" + "c000000000000000");
    assertThat(value(TypeKind.QUERY_INT, "1&!2"))
        .isEqualTo("0c" + "0000000001" + "0000000002" + "2126");
    assertThat(key(TypeKind.CUBE, "(0,1.1),(-1.1,0)"))
        .isEqualTo(
            "01" + "00ffc00e666666666665" + "80" + "fe3ff199999999999a" + "80" + "02" + "0001");
  }

  @Test
  void sortKeysAreThoseOfIcu76() {
    assertThat(Collation.icu("c", "de", true).version()).isEqualTo("76.1");
    assertThat(
            List.of(
                sortKey("de", true, "Äb"),
                sortKey("sv", true, "Äb"),
                sortKey("und-u-ks-level2", false, "Äb"),
                sortKey("en-u-kn-true", false, "a10")))
        .containsExactly(
            "2b2d0145960501dc0600c38462",
            "5e77032d010601c60500c38462",
            "2b2d0145960500",
            "2b100c0106010600");
  }

  @Test
  void keysOfAnotherIcuAreNotComputed() {
    KeyOrder older = new Collation("c", "de", true, "72.1", false).order(false);
    assertThatThrownBy(() -> older.key("a"))
        .isInstanceOf(SqlException.class)
        .hasMessage("collation \"c\" has version mismatch");
    assertThatThrownBy(() -> older.compare("ä", "b"))
        .isInstanceOf(SqlException.class)
        .hasMessage("collation \"c\" has version mismatch");
  }

  private static String value(TypeKind kind, String text) {
    ByteWriter out = new ByteWriter(32);
    DatumCodec.write(out, parsed(kind, text), SqlType.of(kind));
    return HexFormat.of().formatHex(out.toBytes());
  }

  private static String key(TypeKind kind, String text) {
    KeyColumn column = new KeyColumn(SqlType.of(kind), false, false);
    return HexFormat.of().formatHex(new KeyWriter().write(parsed(kind, text), column).toBytes());
  }

  private static String sortKey(String locale, boolean deterministic, String text) {
    KeyOrder order = Collation.icu("c", locale, deterministic).order(false);
    return HexFormat.of().formatHex(order.key(text));
  }

  private static Object parsed(TypeKind kind, String text) {
    return DataTypes.of(kind).parse(text, SqlType.of(kind), EvaluationContext.NONE);
  }
}
