package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// Descriptors in which every field of formats 1 and 2 differs from its default somewhere. The
/// resource `format-2.hex` has their bytes, so they must stay as they are.
final class SampleDescriptors {
  private static final List<Privilege> GRANTS = List.of(new Privilege(7, "select", 2, true, 9));
  private static final SqlType MOOD =
      SqlType.enumeration(new EnumType(30, 31, "mood", List.of(new EnumType.Label("ok", -5))));
  private static final SqlType FLAG =
      SqlType.domain(
          new DomainType(
              32,
              33,
              "flag",
              SqlType.BOOLEAN,
              true,
              "true",
              List.of(
                  new DomainType.Check("c", "VALUE", new Expression.Column(0, SqlType.BOOLEAN)))));
  private static final SqlType PAIR =
      SqlType.row(new RowType(34, 35, "pair", List.of(new RowType.Field("m", MOOD))));

  private SampleDescriptors() {}

  static List<Descriptor> all() {
    return List.of(
        table(),
        TableDescriptor.view(
                1,
                5,
                2200,
                "v",
                List.of(ColumnDescriptor.of(1, "a", SqlType.TEXT, true)),
                "select 1",
                Owner.named("root"))
            .withProperties(
                TableProperties.NONE.withCheckOption(TableProperties.CheckOption.LOCAL)),
        table().asMaterializedView("select 2"),
        new SequenceDescriptor(
            3,
            5,
            2200,
            "s",
            -4,
            -2,
            Long.MIN_VALUE,
            -1,
            7,
            true,
            20_000,
            1,
            6,
            Owner.named("root"),
            GRANTS,
            null,
            false,
            ObjectComments.NONE),
        new TypeDescriptor(30, 5, 2200, "mood", MOOD, 2, Owner.named("root")),
        new TypeDescriptor(32, 5, 2200, "flag", FLAG, 3, Owner.named("root")),
        new TypeDescriptor(34, 5, 2200, "pair", PAIR, 4, Owner.named("root")),
        new DatabaseDescriptor(6, "plain", Owner.named("root"), 1),
        new DatabaseDescriptor(5, "db", Owner.named("root"), 2)
            .withSettings(List.of(new DefaultSetting(5, "search_path", "a, b")))
            .withDefaultPrivileges(
                List.of(new DefaultPrivileges(8, 10, 2200, DefaultPrivileges.Kind.TYPE, GRANTS)))
            .withCasts(
                new UserCasts(
                    List.of(new UserCasts.UserCast(40, 30, 25, Casts.Context.ASSIGNMENT, 0))))
            .withLimits(new DatabaseLimits(false, 3)),
        new SchemaDescriptor(2200, 5, "public", Owner.named("root"), GRANTS, 4),
        RoleDescriptor.superuser(10, "root"),
        new RoleDescriptor(
            12,
            "ann",
            true,
            false,
            true,
            false,
            false,
            4,
            "SCRAM-SHA-256$x",
            List.of(new Membership(11, true, 0), new Membership(13, false, 10)),
            8,
            List.of(new DefaultSetting(0, "work_mem", "1024")),
            -17L,
            false,
            false,
            ObjectComments.NONE));
  }

  static TableDescriptor table() {
    List<ColumnDescriptor> columns =
        List.of(
            ColumnDescriptor.of(1, "id", SqlType.INT8, false)
                .withOwnedSequence(77)
                .withFilling(ColumnDescriptor.Filling.IDENTITY_ALWAYS),
            ColumnDescriptor.of(2, "näme", SqlType.varchar(20), true)
                .withDefault("'x'::text")
                .withMissing(""),
            ColumnDescriptor.of(3, "tags", SqlType.array(SqlType.NUMERIC), true)
                .withState(SchemaState.WRITE_ONLY),
            ColumnDescriptor.of(4, "price", SqlType.numeric(12, -2), true).withHidden(true),
            ColumnDescriptor.of(5, "moods", SqlType.declaredArray(MOOD), true),
            ColumnDescriptor.of(6, "flags", SqlType.declaredArray(FLAG), true),
            ColumnDescriptor.of(7, "pair", PAIR, true));
    IndexDescriptor primary =
        new IndexDescriptor(
                1,
                20_001,
                "t_pkey",
                true,
                List.of(IndexColumn.ascending(1)),
                List.of(),
                SchemaState.PUBLIC,
                true,
                null)
            .asConstraint(true);
    IndexDescriptor secondary =
        new IndexDescriptor(
                2,
                20_002,
                "t_name",
                false,
                List.of(IndexColumn.descending(2), new IndexColumn(1, false, true)),
                List.of(4),
                SchemaState.DELETE_ONLY,
                false,
                null)
            .withCondition("price > 0", 4)
            .withNullsNotDistinct(true);
    return TableDescriptor.table(20_000, 5, 2200, "t", columns, primary, Owner.named("root"))
        .withIndex(secondary)
        .withChecks(List.of(new CheckConstraint("positive", "price > 0", List.of(4))))
        .withForeignKey(
            new ForeignKey(
                77,
                "f",
                List.of(2),
                3,
                List.of(1),
                ForeignKey.Action.CASCADE,
                ForeignKey.Action.SET_NULL,
                true,
                ForeignKey.Timing.INITIALLY_DEFERRED,
                true,
                List.of(1)))
        .withProperties(
            TableProperties.NONE
                .withOnCommit(TableProperties.OnCommit.DROP)
                .withPopulated(false)
                .withComments(
                    ObjectComments.NONE.with(
                        ObjectComments.Target.named("column", "id"), "the key"))
                .withPrivileges(GRANTS))
        .withVersion(9);
  }
}
