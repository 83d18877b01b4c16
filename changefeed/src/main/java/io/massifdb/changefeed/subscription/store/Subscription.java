package io.massifdb.changefeed.subscription.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.changefeed.subscription.source.ConnectionInfo;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The definition of a subscription.
///
/// @param jobId the job that runs it; 0 while it is disabled
/// @param skipLsn the commit position of a transaction to leave out; 0 for none
/// @param revision rises with each change after which a worker must start again
public record Subscription(
    long id,
    long databaseId,
    String name,
    Owner owner,
    ConnectionInfo connection,
    List<String> publications,
    SubscriptionStatus.Options options,
    long jobId,
    long skipLsn,
    @Nullable String comment,
    long revision) {

  public boolean isEnabled() {
    return jobId != 0;
  }

  /// Returns the connection string, completed with the defaults of this subscription.
  public ConnectionInfo connectionIn(CatalogSnapshot catalog) {
    return connection.withDefaults(owner.name(catalog), name);
  }

  /// Returns the next revision, with the change.
  public Subscription revised(Consumer<Draft> change) {
    return edited(change.andThen(draft -> draft.revision++));
  }

  /// Returns a copy with a change that a running worker need not know of.
  public Subscription edited(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return new Subscription(
        id,
        databaseId,
        draft.name,
        draft.owner,
        draft.connection,
        List.copyOf(draft.publications),
        draft.options,
        draft.jobId,
        draft.skipLsn,
        draft.comment,
        draft.revision);
  }

  /// The parts that can change.
  public final class Draft {
    public String name = name();
    public Owner owner = owner();
    public ConnectionInfo connection = connection();
    public List<String> publications = publications();
    public SubscriptionStatus.Options options = options();
    public long jobId = jobId();
    public long skipLsn = skipLsn();
    public @Nullable String comment = comment();
    private long revision = revision();
  }
}
