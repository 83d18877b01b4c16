package io.massifdb.testkit;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.kvapi.trace.Tracer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The tracer of a simulated node. It traces every fourth statement and all that ask for it, draws
/// no randomness, and keeps the last spans. A span that ends twice fails its thread.
public final class RecordingTracer implements Tracer {
  private static final int ONE_IN = 4;
  private static final int KEPT_MAX = 2000;

  /// A span that has ended.
  ///
  /// @param parent 0 for none
  /// @param failure null for none
  public record Ended(
      NodeId node,
      TraceParent context,
      long parent,
      String name,
      Map<String, Object> attributes,
      @Nullable String failure) {}

  private final NodeId node;
  private final Deque<Ended> ended = new ArrayDeque<>();
  private long statements;
  private long lastId;

  public RecordingTracer(NodeId node) {
    this.node = node;
    this.lastId = (long) node.value() << 48;
  }

  public List<Ended> ended() {
    return List.copyOf(ended);
  }

  @Override
  public @Nullable Recording begin(String name, @Nullable TraceParent parent) {
    if (parent != null) {
      return parent.sampled() ? new Open(name, parent) : null;
    }
    return ++statements % ONE_IN == 0
        ? new Open(name, new TraceParent(0, ++lastId, 0, true))
        : null;
  }

  private final class Open implements Recording {
    private final TraceParent context;
    private final long parent;
    private final Map<String, Object> attributes = new TreeMap<>();
    private String name;
    private @Nullable String failure;
    private boolean over;

    Open(String name, TraceParent parent) {
      this.name = name;
      this.parent = parent.span();
      this.context = new TraceParent(parent.traceHigh(), parent.traceLow(), ++lastId, true);
    }

    @Override
    public TraceParent context() {
      return context;
    }

    @Override
    public Recording child(String childName, boolean isCall) {
      return new Open(childName, context);
    }

    @Override
    public void rename(String newName) {
      name = newName;
    }

    @Override
    public void set(String attribute, String value) {
      attributes.put(attribute, value);
    }

    @Override
    public void set(String attribute, long value) {
      attributes.put(attribute, value);
    }

    @Override
    public void fail(String reason) {
      failure = reason;
    }

    @Override
    public void end() {
      if (over) {
        throw new AssertionError("the span " + name + " ends twice");
      }
      over = true;
      ended.addLast(new Ended(node, context, parent, name, attributes, failure));
      if (ended.size() > KEPT_MAX) {
        ended.removeFirst();
      }
    }
  }
}
