package io.massifdb.server.console.api;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import io.massifdb.server.console.history.MappedRange;
import io.massifdb.server.console.history.RangeEvent;
import io.massifdb.server.console.history.RangeHistory;
import io.massifdb.server.console.history.RangeMap;
import io.massifdb.systemcatalog.database.KeyNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The map of ranges and its events for one user, who sees keys only of tables that they may read.
/// Names are today's, also in a map of the past.
public final class RangeAnswers {
  private static final int TABLES_MAX = 20;

  private final RangeHistory history;
  private final long newest;
  private final KeyNames names;

  /// A range can hold thousands of tables, and have hundreds of events.
  private final Map<KeySpan, String> eventNames = new HashMap<>();

  /// The map at `time`. History is available from `oldest` to `newest`.
  public record Ranges(
      long time, long oldest, long newest, List<Member> nodes, List<Range> ranges) {}

  public record Member(int id, String state) {}

  /// A range on the map.
  ///
  /// @param table the one that gets most requests, else the first; `index` likewise
  /// @param tables some of those in it, first those that were searched for
  /// @param start null where the range begins before that index; `end` likewise
  /// @param hotKey the key that most requests are for, if there is one
  public record Range(
      long id,
      String name,
      @Nullable String database,
      @Nullable String table,
      @Nullable String index,
      List<String> tables,
      @Nullable String start,
      @Nullable String end,
      @Nullable String hotKey,
      List<Integer> replicas,
      List<Integer> learners,
      @Nullable Integer leaseholder,
      @Nullable Long bytes,
      @Nullable Double readsPerSecond,
      @Nullable Double writesPerSecond,
      String state) {}

  /// Range events, oldest first.
  public record Events(long oldest, long newest, List<Event> events) {}

  /// A mark on the time slider.
  public record Event(
      long time, String kind, @Nullable Long range, @Nullable Integer node, String text) {}

  /// @param newest the time of the latest sample
  public RangeAnswers(RangeHistory history, long newest, Rights rights) {
    this.history = history;
    this.newest = newest;
    this.names = new KeyNames(rights, EvaluationContext.NONE);
  }

  public Ranges at(long time, NameSearch search) {
    RangeMap map = history.at(time);
    return new Ranges(
        map.time(),
        history.oldestTime(),
        Math.max(newest, map.time()),
        map.nodes().entrySet().stream()
            .map(node -> new Member(node.getKey().value(), node.getValue()))
            .toList(),
        map.ranges().stream().map(range -> range(range, map, search)).toList());
  }

  private Range range(MappedRange range, RangeMap map, NameSearch search) {
    KeySpan span = range.span();
    RangeLoad load = range.load();
    Key busy = load == null ? null : load.medianKey();
    TableDescriptor table = names.mainTable(span, busy);
    IndexDescriptor index = table == null ? null : KeyNames.mainIndex(span, table, busy);
    return new Range(
        range.id(),
        name(range),
        table == null ? null : names.database(table),
        table == null ? null : names.name(table),
        table == null || index == null ? null : table.shownName(index),
        names.tables(span).stream()
            .map(names::name)
            .sorted(Comparator.comparing(name -> !search.finds(name)))
            .limit(TABLES_MAX)
            .toList(),
        values(table, index, span.start()),
        values(table, index, span.end()),
        values(table, index, load != null && load.mostlyOneKey() ? busy : null),
        range.replicas().stream().map(NodeId::value).toList(),
        range.learners().stream().map(NodeId::value).toList(),
        number(range.leaseholder()),
        range.bytes(),
        load == null ? null : Numbers.rounded(load.reads()),
        load == null ? null : Numbers.rounded(load.writes()),
        map.state(range).label());
  }

  private @Nullable String values(
      @Nullable TableDescriptor table, @Nullable IndexDescriptor index, @Nullable Key key) {
    return table == null || index == null || key == null ? null : names.values(table, index, key);
  }

  private String name(MappedRange range) {
    KeySpan span = range.span();
    RangeLoad load = range.load();
    TableDescriptor table = names.mainTable(span, load == null ? null : load.medianKey());
    if (table == null) {
      return area(span.start());
    }
    int others = names.tables(span).size() - 1;
    if (others > 0) {
      return table.name() + " +" + others;
    }
    return KeyNames.span(table, table.primary()).overlaps(span)
        ? table.name()
        : table.name() + "@" + KeyNames.mainIndex(span, table, null).name();
  }

  private static String area(Key start) {
    if (start.compareTo(Keys.DIRECTORY_START) < 0) {
      return "system";
    }
    if (start.compareTo(Keys.CATALOG_START) < 0) {
      return "directory";
    }
    return start.compareTo(Keys.TABLES_START) < 0 ? "catalog" : "no table";
  }

  public Events eventsAfter(long time) {
    return new Events(
        history.oldestTime(), newest, history.eventsAfter(time).stream().map(this::event).toList());
  }

  private Event event(RangeEvent event) {
    MappedRange range = event.range();
    return new Event(
        event.time(),
        event.kind().name().toLowerCase(Locale.ROOT),
        range == null ? null : range.id(),
        number(event.to()),
        range == null ? what(event) : subject(range, event.ranges()) + ": " + what(event));
  }

  private String subject(MappedRange first, int ranges) {
    String name = eventNames.computeIfAbsent(first.span(), _ -> name(first));
    return "Range %d (%s)%s"
        .formatted(first.id(), name, ranges > 1 ? " and " + (ranges - 1) + " more" : "");
  }

  private static String what(RangeEvent event) {
    Integer from = number(event.from());
    Integer to = number(event.to());
    return switch (event.kind()) {
      case NODE_DOWN -> "Node " + to + " stopped answering";
      case NODE_UP -> "Node " + to + " answers";
      case SPLIT -> "split off";
      case MERGE -> "merged into the range before";
      case LEASE -> "the lease moved from node " + from + " to node " + to;
      case FAILOVER -> "node " + to + " took over from node " + from + ", which does not answer";
      case MOVE -> {
        if (from == null) {
          yield "a replica was added on node " + to;
        }
        yield to == null
            ? "the replica on node " + from + " was removed"
            : "a replica moved from node " + from + " to node " + to;
      }
    };
  }

  private static @Nullable Integer number(@Nullable NodeId node) {
    return node == null ? null : node.value();
  }
}
