package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The initial catalog of a new cluster: a superuser, the database `massif`, and the empty database
/// `postgres`, to which many tools connect when they create or drop others.
public final class InitialCatalog {
  /// Lower ids belong to built-in objects, as in PostgreSQL.
  static final long FIRST_ID = 16384;

  private static final String NAME = "massif";
  private static final long DATABASE_ID = 5;
  private static final long PUBLIC_SCHEMA_ID = 2200;
  private static final String TOOLS_NAME = "postgres";
  private static final long TOOLS_DATABASE_ID = 6;
  private static final long TOOLS_SCHEMA_ID = 2201;

  private InitialCatalog() {}

  /// Writes the initial catalog unless one exists. It is safe to repeat and to run on several
  /// nodes.
  ///
  /// @param activateFormat activates the newest format version in a new cluster
  public static void write(
      CatalogStore store,
      TransactionCoordinator transactions,
      @Nullable String scramVerifier,
      PostgresVersion version,
      Runnable activateFormat) {
    Function<Transaction, Boolean> create =
        writer -> {
          if (CatalogReader.version(writer) > 0) {
            return false;
          }
          activateFormat.run();
          CatalogSnapshot first = first(DATABASE_ID, TOOLS_DATABASE_ID, scramVerifier).at(version);
          var _ = store.write(writer, before -> before.version() > 0 ? before : first);
          writer.commit();
          return true;
        };
    if (transactions.run(IsolationLevel.SERIALIZABLE, false, Retries.NONE, create)) {
      store.refresh();
    }
  }

  private static CatalogSnapshot first(long database, long tools, @Nullable String scramVerifier) {
    return CatalogSnapshot.of(
        0,
        List.of(
            new DatabaseDescriptor(database, NAME, Owner.named(NAME), 1),
            new DatabaseDescriptor(tools, TOOLS_NAME, Owner.named(NAME), 1)),
        List.of(publicSchema(PUBLIC_SCHEMA_ID, database), publicSchema(TOOLS_SCHEMA_ID, tools)),
        List.of(),
        List.of(
            RoleDescriptor.superuser(RoleDescriptor.BOOTSTRAP_ID, NAME)
                .withScramVerifier(scramVerifier),
            RoleDescriptor.databaseOwner()));
  }

  /// Whether the catalog has no more objects than the initial one.
  public static boolean isAllOf(CatalogSnapshot catalog) {
    CatalogSnapshot first = first(DATABASE_ID, TOOLS_DATABASE_ID, null);
    return catalog.relations().isEmpty()
        && catalog.databases().size() == first.databases().size()
        && catalog.schemas().size() == first.schemas().size()
        && catalog.roles().size() == first.roles().size();
  }

  /// Drops everything and recreates the initial objects, without a password, in one commit. No
  /// session may be open. The databases get new ids, since large objects are stored under those.
  /// The cluster keeps its version of PostgreSQL.
  public static void restore(CatalogStore store, TransactionCoordinator transactions) {
    replace(store, transactions, first(store.newId(), store.newId(), null));
  }

  /// Leaves the database `postgres`, and of an earlier catalog the roles and one other database.
  ///
  /// @param template must not have changed since that catalog
  public static void restore(
      CatalogStore store,
      TransactionCoordinator transactions,
      CatalogSnapshot earlier,
      long template) {
    long omitted = store.newId();
    CatalogSnapshot catalog =
        first(omitted, store.newId(), null)
            .withoutDatabase(omitted)
            .with(earlier.database(template).orElseThrow());
    for (SchemaDescriptor schema : earlier.schemas(template)) {
      catalog = catalog.with(schema);
    }
    for (Relation relation : earlier.relations()) {
      catalog = relation.databaseId() == template ? catalog.with(relation) : catalog;
    }
    for (RoleDescriptor role : earlier.roles()) {
      catalog =
          catalog.with(role.withSettings(Each.filter(role.settings(), it -> it.databaseId() <= 0)));
    }
    replace(store, transactions, catalog);
  }

  private static void replace(
      CatalogStore store, TransactionCoordinator transactions, CatalogSnapshot catalog) {
    CatalogCommit commit =
        transactions.write(writer ->
            store.write(writer, before -> catalog.at(before.postgresVersion())).orElseThrow());
    store.publish(commit, Set.of(), () -> {});
  }

  private static SchemaDescriptor publicSchema(long id, long databaseId) {
    return new SchemaDescriptor(
        id,
        databaseId,
        "public",
        Owner.named(RoleDescriptor.DATABASE_OWNER),
        Privilege.OF_PUBLIC_SCHEMA,
        1);
  }
}
