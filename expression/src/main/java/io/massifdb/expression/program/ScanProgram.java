package io.massifdb.expression.program;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.DatumCodec;
import io.massifdb.expression.codec.ExpressionCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.tree.DomainConditions;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A program that a scan runs at the range on each key and value. It decodes the wanted columns,
/// filters, projects, and either sends the rows up to a limit, or groups and aggregates them.
///
/// @param keyColumns all columns of the index key
/// @param layout columns of the row value
/// @param columns the wanted columns: the batch that filter and projections see
/// @param filter boolean over the wanted columns; null = all rows
/// @param projections output columns over the wanted columns; empty = the wanted columns
/// @param limit rows to deliver at most; -1 = no limit
/// @param aggregation over the projected rows, without a limit; null = they are sent themselves
/// @param joinKeys rows that fail these tests may be left out; without a limit
public record ScanProgram(
    List<KeyColumn> keyColumns,
    RowLayout layout,
    List<Source> columns,
    @Nullable Expression filter,
    List<Expression> projections,
    long limit,
    @Nullable ScanAggregation aggregation,
    List<JoinKey> joinKeys) {
  /// A column that a join compares with what its other side has.
  ///
  /// @param column place in [#columns], of a type whose values are whole numbers
  public record JoinKey(int column, KeyFilter partners) {}

  public sealed interface Source {
    /// Place in [#keyColumns].
    record KeyPart(int index) implements Source {}

    /// Place in [#layout].
    record ValuePart(int index) implements Source {}
  }

  public ScanProgram {
    keyColumns = List.copyOf(keyColumns);
    columns = List.copyOf(columns);
    projections = List.copyOf(projections);
    joinKeys = List.copyOf(joinKeys);
    if ((aggregation != null || !joinKeys.isEmpty()) && limit >= 0) {
      throw new AssertionError("a limit of rows that are not sent");
    }
  }

  public ScanProgram(
      List<KeyColumn> keyColumns,
      RowLayout layout,
      List<Source> columns,
      @Nullable Expression filter,
      List<Expression> projections,
      long limit) {
    this(keyColumns, layout, columns, filter, projections, limit, null, List.of());
  }

  public ScanProgram aggregating(ScanAggregation newAggregation) {
    return new ScanProgram(
        keyColumns, layout, columns, filter, projections, limit, newAggregation, joinKeys);
  }

  public ScanProgram joining(List<JoinKey> newJoinKeys) {
    return new ScanProgram(
        keyColumns, layout, columns, filter, projections, limit, aggregation, newJoinKeys);
  }

  /// First byte of a program that sends rows.
  private static final int ROWS = 1;

  /// First byte of one that sends groups; the aggregation stands at its end.
  private static final int GROUPS = 2;

  /// First byte of join keys; behind them stands a program of one of the other kinds.
  private static final int JOIN_KEYS = 3;

  public byte[] encode() {
    ByteWriter out = new ByteWriter(256);
    if (!joinKeys.isEmpty()) {
      out.writeByte(JOIN_KEYS);
      out.writeVarint(joinKeys.size());
      for (JoinKey key : joinKeys) {
        out.writeVarint(key.column());
        key.partners().writeTo(out);
      }
    }
    out.writeByte(aggregation == null ? ROWS : GROUPS);
    writeTo(out);
    if (aggregation != null) {
      aggregation.writeTo(out);
    }
    return out.toBytes();
  }

  /// Writes everything but the aggregation.
  void writeTo(ByteWriter out) {
    out.writeList(keyColumns, column -> writeKeyColumn(out, column));
    out.writeVarint(layout.size());
    for (RowColumn column : layout.columns()) {
      out.writeVarint(column.id());
      DatumCodec.writeType(out, column.type());
      DatumCodec.writeNullable(out, column.missing(), column.type());
    }
    out.writeVarint(columns.size());
    for (Source source : columns) {
      switch (source) {
        case Source.KeyPart part -> out.writeVarint(part.index() * 2L);
        case Source.ValuePart part -> out.writeVarint(part.index() * 2L + 1);
      }
    }
    ExpressionCodec.writeOptional(out, filter);
    ExpressionCodec.writeAll(out, projections);
    out.writeSigned(limit);
  }

  static void writeKeyColumn(ByteWriter out, KeyColumn column) {
    DatumCodec.writeType(out, column.type());
    out.writeByte((column.descending() ? 1 : 0) | (column.nullsFirst() ? 2 : 0));
  }

  static KeyColumn readKeyColumn(ByteReader in) {
    SqlType type = DatumCodec.readType(in);
    int order = in.readByte();
    return new KeyColumn(type, (order & 1) != 0, (order & 2) != 0);
  }

  public static ScanProgram decode(byte[] bytes) {
    return decode(new ByteReader(bytes));
  }

  private static ScanProgram decode(ByteReader in) {
    return switch (in.readByte()) {
      case ROWS -> readFrom(in);
      case GROUPS -> readFrom(in).aggregating(ScanAggregation.readFrom(in));
      case JOIN_KEYS -> {
        List<JoinKey> keys = in.readList(() -> new JoinKey(in.readCount(), KeyFilter.readFrom(in)));
        yield decode(in).joining(keys);
      }
      default -> throw ByteReader.corrupted();
    };
  }

  static ScanProgram readFrom(ByteReader in) {
    List<KeyColumn> keyColumns = in.readList(() -> readKeyColumn(in));
    List<RowColumn> layout = new ArrayList<>();
    for (int count = in.readCount(); count > 0; count--) {
      int id = in.readCount();
      SqlType type = DatumCodec.readType(in);
      layout.add(new RowColumn(id, type, DatumCodec.readNullable(in, type)));
    }
    List<Source> columns = new ArrayList<>();
    for (int count = in.readCount(); count > 0; count--) {
      int place = in.readCount();
      columns.add(
          (place & 1) == 0 ? new Source.KeyPart(place >> 1) : new Source.ValuePart(place >> 1));
    }
    Expression filter = ExpressionCodec.readOptional(in);
    List<Expression> projections = ExpressionCodec.readAll(in);
    return new ScanProgram(
        keyColumns, new RowLayout(layout), columns, filter, projections, in.readSigned());
  }

  /// Whether an expression may run at a range: no function of it needs the session or draws random
  /// numbers, and it reads nothing but columns and constants.
  public static boolean isPushable(Expression expression) {
    boolean self =
        switch (expression) {
          case Expression.Call call ->
              !call.function().isGatewayOnly()
                  && !call.function().isVolatile()
                  && !call.function().isStable()
                  && !Configurations.needsCatalog(call);
          case Expression.Quantified quantified -> !quantified.operator().isGatewayOnly();
          case Expression.Cast cast ->
              isSessionFree(cast.operand().type())
                  && isSessionFree(cast.type())
                  && !DomainConditions.any(cast.type(), it -> !isPushable(it));
          case Expression.Parameter _, Expression.Correlation _ -> false;
          default -> true;
        };
    return self && Each.all(expression.children(), ScanProgram::isPushable);
  }

  /// Conversions of timestamptz depend on the session's time zone, those of `reg*` on the
  /// catalogue.
  private static boolean isSessionFree(SqlType type) {
    return !DataTypes.of(type.kind()).hasStyledText()
        && !type.kind().isRegistered()
        && type.kind() != TypeKind.TIMESTAMPTZ
        && type.kind() != TypeKind.RECORD
        && (!type.isArray() || isSessionFree(type.elementType()));
  }

  public List<SqlType> columnTypes() {
    SqlType[] types = new SqlType[columns.size()];
    for (int i = 0; i < types.length; i++) {
      types[i] =
          switch (columns.get(i)) {
            case Source.KeyPart part -> keyColumns.get(part.index()).type();
            case Source.ValuePart part -> layout.columns().get(part.index()).type();
          };
    }
    return List.of(types);
  }

  public List<SqlType> outputTypes() {
    return aggregation == null ? rowTypes() : aggregation.outputTypes(rowTypes());
  }

  /// Types of the projected rows.
  List<SqlType> rowTypes() {
    return projections.isEmpty() ? columnTypes() : Each.map(projections, Expression::type);
  }
}
