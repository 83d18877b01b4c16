package io.massifdb.kvapi.trace;

import io.massifdb.kvapi.trace.Tracer.Recording;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// One step of a traced statement. A span from [#begin], [#child] or [#call] is its thread's
/// current one until that thread closes it. Work that is not traced gets [#NONE], and allocates
/// nothing.
public final class Span implements AutoCloseable {
  public static final Span NONE = new Span(null, new AtomicInteger(), Role.DETACHED);

  /// Limits the spans under one from [#begin], so that a bulk load does not flood the collector.
  static final int CHILDREN_MAX = 1000;

  private static final ThreadLocal<@Nullable Span> CURRENT = new ThreadLocal<>();

  /// Lets a process that never traces skip the thread-local lookup.
  private static volatile boolean used;

  private enum Role {
    FIRST,
    NESTED,
    DETACHED
  }

  private final @Nullable Recording recording;
  private final AtomicInteger children;
  private final Role role;
  private final @Nullable Span outer;

  private Span(@Nullable Recording recording, AtomicInteger children, Role role) {
    this.recording = recording;
    this.children = children;
    this.role = role;
    this.outer = role == Role.DETACHED ? null : CURRENT.get();
    if (role != Role.DETACHED) {
      CURRENT.set(this);
    }
  }

  /// The first span of some work on this node; see [Tracer#begin].
  public static Span begin(Tracer tracer, String name, @Nullable TraceParent parent) {
    Recording begun = tracer.begin(name, parent);
    if (begun == null) {
      return NONE;
    }
    used = true;
    return new Span(begun, new AtomicInteger(), Role.FIRST);
  }

  /// Like [#begin], but traces the work only if its requester is traced.
  public static Span continuing(Tracer tracer, String name, @Nullable TraceParent parent) {
    return parent == null ? NONE : begin(tracer, name, parent);
  }

  public static Span current() {
    Span span = used ? CURRENT.get() : null;
    return span == null ? NONE : span;
  }

  /// A step within the current span.
  public static Span child(String name) {
    return current().below(name, false, Role.NESTED);
  }

  /// As [#child], for a call to another node.
  public static Span call(String name) {
    return current().below(name, true, Role.NESTED);
  }

  /// Starts a child span that does not become current. Any thread may close it.
  public Span detached(String name) {
    return below(name, false, Role.DETACHED);
  }

  private Span below(String name, boolean isCall, Role childRole) {
    return recording == null || children.incrementAndGet() > CHILDREN_MAX
        ? NONE
        : new Span(recording.child(name, isCall), children, childRole);
  }

  /// Wraps a task that another thread will run within the current span.
  public static Runnable inherit(Runnable task) {
    Span span = current();
    if (!span.isRecording()) {
      return task;
    }
    return () -> {
      Span before = CURRENT.get();
      CURRENT.set(span);
      try {
        task.run();
      } finally {
        CURRENT.set(before);
      }
    };
  }

  /// Ask before computing attributes.
  public boolean isRecording() {
    return recording != null;
  }

  /// Returns the context in which another node continues this span; null for [#NONE].
  public @Nullable TraceParent context() {
    return recording == null ? null : recording.context();
  }

  public void rename(String name) {
    if (recording != null) {
      recording.rename(name);
    }
  }

  public void set(String attribute, String value) {
    if (recording != null) {
      recording.set(attribute, value);
    }
  }

  public void set(String attribute, long value) {
    if (recording != null) {
      recording.set(attribute, value);
    }
  }

  /// The reason must hold no user data.
  public void fail(String reason) {
    if (recording != null) {
      recording.fail(reason);
    }
  }

  @Override
  public void close() {
    if (recording == null) {
      return;
    }
    if (role != Role.DETACHED) {
      CURRENT.set(outer);
    }
    if (role == Role.FIRST && children.get() > CHILDREN_MAX) {
      recording.set("massif.spans_left_out", children.get() - CHILDREN_MAX);
    }
    recording.end();
  }
}
